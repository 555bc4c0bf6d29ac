package dev.faultline.harness.run.internal.closing;

import dev.faultline.harness.store.internal.LoadRecord.Attempts;
import dev.faultline.harness.store.internal.LoadRecord.Kind;
import dev.faultline.harness.store.internal.LoadRecord.State;
import dev.faultline.harness.store.internal.ServiceCounts;
import dev.faultline.harness.store.internal.ServiceCounts.OnNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides from stored counts whether a system serves again. Each node passes or fails by its own {@link NodeReplies}, so healthy nodes
 * never vouch for a broken one. As many nodes must serve a kind of request as before the faults. They need not be the same ones, because
 * a leader and a follower that refuses may have swapped their roles.
 */
public final class ReturnToService {
    /** A node that changes its role does not relapse this often. */
    private static final int FLAKY = 8;

    /** By node, over all kinds of request that it possibly serves. */
    private final Map<String, Double> surplusFailures;

    /** @param kinds all kinds of request of one load */
    public ReturnToService(List<Kind> kinds) {
        surplusFailures = kinds.stream()
                .flatMap(kind -> replies(kind).stream())
                .filter(NodeReplies::possiblyServes)
                .collect(Collectors.toMap(replies -> replies.node, NodeReplies::surplusFailures, Double::sum));
    }

    /** The kinds with the results that follow from their counts. A kind that was stored without counts keeps its result. */
    public static List<Kind> decide(List<Kind> kinds) {
        ReturnToService test = new ReturnToService(kinds);
        return kinds.stream().map(test::decide).toList();
    }

    private Kind decide(Kind kind) {
        ServiceCounts counts = kind.counts();
        if (counts == null) {
            return kind;
        }
        if (counts.conflicts() > 0) {
            return kind.withResult(State.NOT_SERVED, new Attempts(0, counts.conflicts()), kind.lastError(), List.of());
        }
        List<NodeReplies> nodes = replies(kind);
        List<NodeReplies> queried =
                nodes.stream().filter(node -> node.all().sent() > 0).toList();
        Attempts all = queried.stream().map(NodeReplies::all).reduce(Attempts.NONE, Attempts::plus);
        if (queried.isEmpty()) {
            return kind.withResult(State.NOT_SENT, all, null, List.of());
        }
        boolean served = !counts.late() && areEnough(nodes, this::serves, NodeReplies::hasFewFailures);
        List<NodeReplies> failing =
                queried.stream().filter(node -> !serves(node)).toList();
        // The error of a node that serves some requests says more than the refusal of a follower.
        String error = (failing.isEmpty() ? queried : failing)
                .stream()
                        .sorted(Comparator.comparingLong(
                                node -> -node.whileFailing().served()))
                        .map(NodeReplies::counts)
                        .map(OnNode::lastError)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        return kind.withResult(
                served ? State.SERVED : State.NOT_SERVED,
                failing.stream()
                        .map(NodeReplies::whileFailing)
                        .reduce(Attempts::plus)
                        .orElse(all),
                error,
                failing.size() < queried.size()
                        ? failing.stream().map(node -> node.node).toList()
                        : List.of());
    }

    /** The nodes that were not seen to serve this kind again, and pass only because they got too few requests. */
    public List<String> untested(Kind kind) {
        List<NodeReplies> nodes = replies(kind);
        return areEnough(nodes, this::serves, node -> false)
                ? List.of()
                : nodes.stream()
                        .filter(node -> node.servedBefore && !node.exempt && !serves(node) && node.hasFewFailures())
                        .map(node -> node.node)
                        .toList();
    }

    /** If stray errors leave a rare kind undecided to the end, the node's share of failures over all kinds decides. */
    private boolean serves(NodeReplies node) {
        return node.probablyServes()
                || (node.hasFewFailures() && node.servedInARow() > 0)
                || (node.possiblyServes() && surplusFailures.getOrDefault(node.node, 0.0) <= 0);
    }

    /**
     * Whether some node serves, and each node that served before does so again or has a successor. Beside a node that is
     * neither serving nor refusing but flaky, the others may just be lucky, so they must be sure to serve.
     *
     * @param untested whether a node got too few requests to tell
     */
    static boolean areEnough(
            Collection<NodeReplies> nodes, Predicate<NodeReplies> serves, Predicate<NodeReplies> untested) {
        boolean flaky = nodes.stream().anyMatch(node -> node.relapses() >= FLAKY && !node.exempt && !serves.test(node));
        int missing = 0;
        boolean anyServes = false;
        for (NodeReplies node : nodes) {
            boolean serving = flaky ? node.surelyServes() : serves.test(node);
            anyServes |= serving;
            missing += node.servedBefore ? 1 : 0;
            missing -= serving || node.exempt || (node.servedBefore && untested.test(node)) ? 1 : 0;
        }
        return anyServes && missing <= 0;
    }

    private static List<NodeReplies> replies(Kind kind) {
        ServiceCounts counts = kind.counts();
        return counts == null
                ? List.of()
                : counts.nodes().stream()
                        .map(node -> new NodeReplies(node, counts.tolerated()))
                        .toList();
    }
}
