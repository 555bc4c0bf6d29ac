package dev.faultline.harness.secret;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Finds thousands of secrets in one pass over a text, while other threads add more.
 *
 * <p>Each encoding is filed under a hash of the first characters of its anchor. The search looks up that hash at each position, and
 * runs only the patterns whose anchors occur. Its time therefore depends on the text's length, and hardly on the number of secrets.
 */
final class EncodingIndex {
    private static final int PREFIX = 4;
    private static final int HASH_BITS = 16;

    private final AtomicReferenceArray<@Nullable List<SecretEncoding>> byPrefix =
            new AtomicReferenceArray<>(1 << HASH_BITS);
    private final List<SecretEncoding> withShortAnchor = new CopyOnWriteArrayList<>();
    private volatile boolean empty = true;

    synchronized void add(SecretEncoding encoding) {
        if (encoding.anchor().length() < PREFIX) {
            withShortAnchor.add(encoding);
        } else {
            int hash = hash(encoding.anchor(), 0);
            List<SecretEncoding> bucket = byPrefix.get(hash);
            if (bucket == null) {
                bucket = new CopyOnWriteArrayList<>();
                byPrefix.set(hash, bucket);
            }
            bucket.add(encoding);
        }
        empty = false;
    }

    synchronized void clear() {
        empty = true;
        withShortAnchor.clear();
        for (int hash = 0; hash < byPrefix.length(); hash++) {
            byPrefix.set(hash, null);
        }
    }

    boolean isEmpty() {
        return empty;
    }

    /** The places of the secrets in a text. They may overlap. */
    List<SecretSpan> find(String text) {
        List<SecretSpan> spans = new ArrayList<>();
        if (empty) {
            return spans;
        }
        Set<SecretEncoding> candidates = new LinkedHashSet<>();
        for (int at = 0; at + PREFIX <= text.length(); at++) {
            List<SecretEncoding> bucket = byPrefix.get(hash(text, at));
            if (bucket != null) {
                for (SecretEncoding encoding : bucket) {
                    if (text.startsWith(encoding.anchor(), at)) {
                        candidates.add(encoding);
                    }
                }
            }
        }
        for (SecretEncoding encoding : withShortAnchor) {
            if (text.contains(encoding.anchor())) {
                candidates.add(encoding);
            }
        }
        candidates.forEach(encoding -> encoding.find(text, spans));
        return spans;
    }

    private static int hash(String text, int from) {
        int packed = 0;
        for (int at = from; at < from + PREFIX; at++) {
            packed = (packed << Byte.SIZE) ^ text.charAt(at);
        }
        return (packed * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
    }
}
