package dev.faultline.replay;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.internal.Durations;
import dev.faultline.harness.measure.history.ReplyCategory;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.StoryRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Consecutive requests of one kind that one node did not serve.
 *
 * @param ends whether the node served such a request again later
 */
record UnservedRequestStreak(String node, List<Operation> requests, boolean ends) {
    /**
     * Finds the longest outage. The nodes that the verdict names come first, because others may refuse requests by design.
     *
     * @param answers the errors that count as answers
     */
    static Optional<UnservedRequestStreak> longest(History history, Set<String> answers, String reason) {
        List<UnservedRequestStreak> outages = new ArrayList<>();
        Map<String, UnservedRequestStreak> open = new TreeMap<>();
        for (Operation request : history.operations()) {
            String node = request.node();
            if (node == null || !request.process().isClient()) {
                continue;
            }
            String key = node + " " + request.function();
            if (ReplyCategory.to(request, answers).serves()) {
                Optional.ofNullable(open.remove(key))
                        .ifPresent(over -> outages.add(new UnservedRequestStreak(node, over.requests, true)));
            } else {
                open.computeIfAbsent(key, any -> new UnservedRequestStreak(node, new ArrayList<>(), false))
                        .requests
                        .add(request);
            }
        }
        outages.addAll(open.values());
        List<String> words = List.of(reason.split("\\W+"));
        return outages.stream()
                .max(Comparator.comparing((UnservedRequestStreak outage) -> words.contains(outage.node))
                        .thenComparingLong(outage -> outage.end() - outage.start()))
                // The final reads may fail for longer than the requests with which the same stall began.
                .flatMap(longest -> longest.ends
                        ? Optional.of(longest)
                        : open.values().stream()
                                .filter(other -> other.node.equals(longest.node))
                                .min(Comparator.comparingLong(UnservedRequestStreak::start)));
    }

    private long start() {
        return requests.get(0).invokedAt();
    }

    private long end() {
        return requests.get(requests.size() - 1).invokedAt();
    }

    /** Marks its start. If it mostly follows the fault in which it began, the mark comes after the heal, where the recovery went wrong. */
    StoryRecord.Event mark(FaultsRecord faults) {
        long from = requests.stream()
                .mapToLong(Operation::invokedAt)
                .filter(at ->
                        at - start() < end() - at && faults.faults().stream().noneMatch(fault -> isActive(fault, at)))
                .findFirst()
                .orElse(start());
        String until = ends ? "until " + Durations.withUnit(end(), 1) : "to the end of the run";
        return new StoryRecord.Event(
                from, node, "stalls", "it serves no " + requests.get(0).function() + " from here " + until, true);
    }

    private static boolean isActive(FaultsRecord.Window fault, long at) {
        return fault.injectStart() <= at && at <= Objects.requireNonNullElse(fault.healEnd(), Long.MAX_VALUE);
    }
}
