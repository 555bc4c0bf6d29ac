package dev.faultline.harness.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class EncodingIndexTest {
    private final Random random = new Random(4);
    private final EncodingIndex index = new EncodingIndex();

    private String text(String alphabet, int length) {
        return random.ints(length, 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    @Test
    void itFindsWhatASearchForEachEncodingFinds() {
        List<SecretEncoding> all = Stream.generate(() -> text("aB1-", 6))
                .limit(100)
                .flatMap(value -> SecretEncoding.anywhere("A", value).stream())
                .toList();
        all.forEach(index::add);

        for (int round = 0; round < 200; round++) {
            String text = text("aB1-", 200);
            List<SecretSpan> expected = new ArrayList<>();
            all.forEach(encoding -> encoding.find(text, expected));

            assertThat(index.find(text)).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    /** A search for each encoding would make ten billion comparisons of texts. */
    @Test
    @Timeout(60)
    void tenThousandValuesDoNotSlowTheSearchOfALongLog() {
        List<String> values = Stream.generate(() -> text("abcdefghijklmnopqrstuvwxyzABCDEFGH0123456789", 24))
                .limit(10_000)
                .toList();
        values.forEach(value -> SecretEncoding.anywhere("A", value).forEach(index::add));

        int found = 0;
        for (int line = 0; line < 200_000; line++) {
            String user = line % 100 == 0 ? values.get(line / 100) : "ann";
            found += index.find("2026-01-01 10:00:00 INFO GET /orders/" + line + " by " + user + " took 3 ms")
                    .size();
        }

        assertThat(found).isEqualTo(2000);
    }
}
