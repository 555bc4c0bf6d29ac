package dev.faultline.harness.secret;

import dev.faultline.checkers.internal.BadInputException;
import dev.faultline.harness.internal.StartException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that this process knows. Code that reads a system's settings adds them, and the places where free text leaves the process
 * mask them: the console, the logs, the error texts of operations and faults, and the exception that ends a run. The verdict and the report
 * are made from those texts and need no masking of their own. The keys and values of operations never pass through here.
 *
 * <p>There is one set for the process, because the console and the log are shared by all its runs.
 */
public final class Secrets {
    /** The text that replaces a secret. */
    public static final String MASK = "***";

    private static final Set<Secret> KNOWN = ConcurrentHashMap.newKeySet();
    private static final Set<String> FIELDS = ConcurrentHashMap.newKeySet();
    private static final List<SecretEncoding> SPELLINGS = new CopyOnWriteArrayList<>();

    private Secrets() {}

    /** Masks this secret from now on. */
    public static void add(Secret secret) {
        if (!secret.value().isBlank() && KNOWN.add(secret)) {
            SPELLINGS.addAll(SecretEncoding.of(secret));
        }
    }

    /** Masks the value of a setting if its name says that it is a secret, and any secret {@linkplain Secret#in within the value}. */
    public static void addSetting(String name, String value) {
        if (Secret.isName(name)) {
            add(Secret.of(name, value));
        }
        Secret.in(value).forEach(found -> add(found.secret()));
    }

    /** Masks each token that follows this name, for a field that has too many values to add them all. */
    public static void addField(String name) {
        if (FIELDS.add(name)) {
            SPELLINGS.add(SecretEncoding.ofAnyToken(name));
        }
    }

    /** The same for a container's variables. A password that is part of the image's name, such as postgres, is in all paths and logs anyway. */
    public static void addVariables(Map<String, @Nullable String> variables, String image) {
        variables.forEach((name, value) -> {
            if (value != null && !image.contains(value)) {
                addSetting(name, value);
            }
        });
    }

    /** The text without any known secret. */
    public static String mask(String text) {
        return mask(text, List.of());
    }

    /** The text without any known secret, and without those that were found in it. */
    public static String mask(String text, List<Secret.Found> found) {
        BitSet secret = marks(text);
        found.forEach(one -> secret.set(one.start(), one.end()));
        return replace(text, secret);
    }

    /** Keeps the line breaks within a secret, because the times of a log's lines are stored by line number. */
    static String maskEachLine(String text) {
        BitSet secret = marks(text);
        for (int at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) {
            secret.clear(at);
        }
        return replace(text, secret);
    }

    private static String replace(String text, BitSet secret) {
        if (secret.isEmpty()) {
            return text;
        }
        StringBuilder masked = new StringBuilder();
        int at = 0;
        for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(at)) {
            masked.append(text, at, start).append(MASK);
            at = secret.nextClearBit(start);
        }
        return masked.append(text, at, text.length()).toString();
    }

    /** The indexes of the characters that belong to a known secret. */
    static BitSet marks(String text) {
        BitSet secret = new BitSet();
        SPELLINGS.forEach(spelling -> spelling.mark(text, secret));
        return secret;
    }

    /** A stream that masks what it passes on. It holds back the end of an incomplete line until it is closed. */
    public static OutputStream mask(OutputStream out) {
        return isEmpty() ? out : new MaskingStream(out);
    }

    /** Whether there is nothing to mask. */
    public static boolean isEmpty() {
        return SPELLINGS.isEmpty();
    }

    /** The exception itself if its stack trace shows no secret; otherwise a copy with masked messages. */
    public static RuntimeException mask(RuntimeException failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        if (mask(trace.toString()).equals(trace.toString())) {
            return failure;
        }
        String message = mask(String.valueOf(failure.getMessage()));
        Throwable cause = copy(failure.getCause(), Collections.newSetFromMap(new IdentityHashMap<>()));
        RuntimeException masked = new IllegalStateException(message, cause);
        if (failure instanceof BadInputException) {
            masked = new BadInputException(message, cause);
        } else if (failure instanceof IllegalArgumentException) {
            masked = new IllegalArgumentException(message, cause);
        } else if (failure instanceof StartException start) {
            masked = new StartException(start.failure().withEachPart(Secrets::mask), cause);
        }
        masked.setStackTrace(failure.getStackTrace());
        return masked;
    }

    private static @Nullable Throwable copy(@Nullable Throwable cause, Set<Throwable> seen) {
        if (cause == null || !seen.add(cause)) {
            return null;
        }
        Throwable copy = new Exception(mask(cause.toString()), copy(cause.getCause(), seen));
        copy.setStackTrace(cause.getStackTrace());
        return copy;
    }
}
