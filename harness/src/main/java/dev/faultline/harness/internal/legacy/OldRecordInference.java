package dev.faultline.harness.internal.legacy;

import java.util.Optional;
import java.util.regex.Pattern;

/** Recovers from sentences and names what releases up to 0.5 did not store as data. Their wording can no longer change. */
public final class OldRecordInference {
    private static final Pattern FAULT = Pattern.compile("\\b(F\\d{1,9})\\b");
    private static final Pattern CHECK = Pattern.compile("^the check \"(.*?)\" (?:never|was never|gave no) ");
    private static final Pattern CRASH =
            Pattern.compile(" on (\\S+) (?:.*, and no fault had |was not running after its restart )");

    private OldRecordInference() {}

    /** The first fault that a cause or an incident names. */
    public static Optional<String> fault(String sentence) {
        return first(FAULT, sentence);
    }

    /** The undecided check that a cause names. */
    public static Optional<String> check(String cause) {
        return first(CHECK, cause);
    }

    /** Empty unless the incident is a crash. */
    public static Optional<String> crashedNode(String incident) {
        return first(CRASH, incident);
    }

    /** Whether the sentence of a valid verdict says that a fault was prolonged or postponed. */
    public static boolean waited(String verdict) {
        return verdict.contains("the longest wait for ");
    }

    /** Whether a fault had the {@code FaultEffect} of this name, apart from what its stored traits say. */
    public static boolean hasEffect(String kind, String shape, String effect) {
        return (kind + ":" + shape)
                .matches(
                        switch (effect) {
                            case "KILLS" -> "node-failure:.*|disk:(?!.*(slow|eio|full|delay)$).*";
                            case "DAMAGES_DATA" -> "disk:(flip|truncate|lie)";
                            case "TEARS_WRITES" -> "disk:(trap-)?(torn|reorder)";
                            case "FAILS_IO" -> "disk:(trap-)?(eio|full)";
                            case "AT_FILE_CALL" -> ".*:trap-.*";
                            case "HITS_CLIENTS" -> ".*client";
                            default -> "";
                        });
    }

    private static Optional<String> first(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
    }
}
