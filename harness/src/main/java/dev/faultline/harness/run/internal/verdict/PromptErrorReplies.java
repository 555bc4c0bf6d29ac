package dev.faultline.harness.run.internal.verdict;

import dev.faultline.checkers.history.Operation;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The HTTP errors that the system sent long before a client would have timed out. A wait for a processor does not produce them.
 *
 * @param unserved the number of all requests that were not served
 * @param status that of the first such reply
 */
record PromptErrorReplies(long count, long unserved, long sent, String status) {
    /** 408 and 504 report a timeout inside the system. */
    private static final Pattern STATUS = Pattern.compile("HTTP (?!408|504)[45]\\d\\d");

    static PromptErrorReplies of(StoredRun run) {
        List<Operation> sent = run.window().service().operations();
        List<Operation> unserved =
                sent.stream().filter(call -> !run.serves(call)).toList();
        List<String> statuses = unserved.stream()
                .filter(call -> (call.completedAt() - call.invokedAt()) / 1e9
                        < run.test().opTimeoutSeconds() / 2)
                .flatMap(call ->
                        STATUS.matcher(String.valueOf(call.error())).results().limit(1))
                .map(MatchResult::group)
                .toList();
        return new PromptErrorReplies(
                statuses.size(), unserved.size(), sent.size(), statuses.isEmpty() ? "" : statuses.get(0));
    }

    boolean areMostFailures() {
        return 2 * count > unserved;
    }

    /** Whether these replies alone keep the share of served requests below this bound. */
    boolean miss(double percent) {
        return 100.0 * (sent - count) < percent * sent;
    }

    String sentence() {
        return String.format(
                Locale.ROOT,
                "%,d of the %,d failed requests got a prompt error reply, such as %s",
                count,
                unserved,
                status);
    }
}
