package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.metrics.history.ReplyCategory;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.verdict.explain.NeverSucceededExplainer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds errors that no fault explains. Checkers skip operations with errors, so such errors can hide a loss or an outage. */
final class UnexplainedErrorFinder {
    static final long FINAL_OUTAGE_NANOS_MAX = 5_000_000_000L;

    private static final Set<Integer> REFUSALS = Set.of(401, 403);

    private UnexplainedErrorFinder() {}

    /**
     * Successful replies whose result the client could not read. They may be the very replies that show a loss.
     *
     * @param trialsBegan when a search began its trials. The login worked until then, so a later refusal of it is the system's doing.
     *     The search reads the data again until it is served
     */
    static Optional<String> unreadReplies(History history, long trialsBegan) {
        List<Operation> unread = history.operations().stream()
                .filter(operation -> operation.failedWith(FailureKind.UNREAD_REPLY))
                .filter(operation ->
                        operation.completedAt() < trialsBegan || !REFUSALS.contains(operation.errorStatus()))
                .toList();
        return unread.stream()
                .findFirst()
                .map(first -> unread.size() + " replies could not be checked. The first: " + first.error());
    }

    /**
     * An outage of all operations, the final ones included.
     *
     * @param standbys the nodes that may retire again if another one serves after them
     */
    static Optional<String> totalOutage(History history, FaultsRecord faults, Set<String> standbys) {
        long healed = lastHeal(faults);
        List<Operation> served = servedAfter(healed, history);
        long since = served.stream().mapToLong(Operation::completedAt).reduce(healed, Math::max);
        // A standby may refuse final operations long after the other nodes have answered theirs.
        Set<String> serving = served.stream()
                .filter(operation -> operation.completedAt() == since || !standbys.contains(node(operation)))
                .map(UnexplainedErrorFinder::node)
                .collect(Collectors.toSet());
        List<Operation> unserved = history.operations().stream()
                .filter(operation -> operation.invokedAt() > since)
                .filter(operation -> served.isEmpty() || serving.contains(node(operation)))
                .toList();
        if (unserved.isEmpty()) {
            return Optional.empty();
        }
        Operation last = unserved.get(unserved.size() - 1);
        long nanos = last.invokedAt() - unserved.get(0).invokedAt();
        return nanos <= FINAL_OUTAGE_NANOS_MAX
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "no operation succeeded in the last %.1f s of the run; the last" + " one ended with: %s",
                        nanos / 1e9,
                        NeverSucceededExplainer.brief(last)));
    }

    static long lastHeal(FaultsRecord faults) {
        return faults.faults().stream()
                .mapToLong(window -> window.healEnd() == null ? Long.MAX_VALUE : window.healEnd())
                .max()
                .orElse(0);
    }

    private static List<Operation> servedAfter(long time, History history) {
        return history.operations().stream()
                .filter(operation -> operation.completedAt() >= time
                        && ReplyCategory.to(operation).serves())
                .toList();
    }

    private static String node(Operation operation) {
        return String.valueOf(operation.node());
    }
}
