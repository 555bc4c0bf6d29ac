package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Builds the dependencies between register transactions that need no search: wr edges from the reads-from relation, ww
 * edges from {@link AssumedVersionOrders}, and rw edges from a version's readers to the writers of versions known to be later.
 * Every version is later than the initial one, and than the one that its writer read first. Other writes may lie in
 * between, so an rw edge can stand for an rw followed by ww edges, which no level treats differently.
 */
final class RegisterDependencies {
    private RegisterDependencies() {}

    static DependencyGraph of(RegisterReadsFrom registers, AssumedVersionOrders assumed, Order order) {
        Transactions transactions = registers.transactions;
        DependencyGraph graph = new DependencyGraph(transactions.size());
        CausalVisibilityOrder.addReads(registers, graph);
        assumed.addWrites(graph, node -> node, node -> node);
        DependencyGraph later = laterWriters(registers, assumed);
        FanOutEdges fans = new FanOutEdges(graph, registers.writers.length);
        int[][] writers = new int[registers.writers.length][];
        for (int reader = 0; reader < transactions.size(); reader++) {
            for (int read = registers.firstReads[reader]; read < registers.firstReads[reader + 1]; read++) {
                int version = registers.reads[read];
                if (writers[version] == null) {
                    writers[version] = targets(later, version, registers);
                }
                fans.add(reader, version, writers[version], RW, registers.readSteps[read]);
            }
        }
        new PrecedenceEdges(graph, transactions, registers::happened, node -> node, node -> node)
                .addTransitive(order.kind);
        return graph.freeze();
    }

    /** A graph of versions with edges to those known to be later. */
    private static DependencyGraph laterWriters(RegisterReadsFrom registers, AssumedVersionOrders assumed) {
        DependencyGraph later = new DependencyGraph(registers.writers.length);
        int written = registers.firstVersions[registers.transactions.size()];
        for (int version = 0; version < written; version++) {
            if (registers.happened(registers.writers[version])) {
                later.add(written + registers.keys[version], version, WW, ListDependencies.NONE);
            }
        }
        for (int read = 0; read < registers.reads.length; read++) {
            if (registers.updates[read] != RegisterReadsFrom.NONE) {
                later.add(registers.reads[read], registers.updates[read], WW, ListDependencies.NONE);
            }
        }
        for (int pair = 0; pair < assumed.pairs.edges(); pair++) {
            if (assumed.counts(pair)) {
                later.add(assumed.pairs.from(pair), assumed.pairs.to(pair), WW, ListDependencies.NONE);
            }
        }
        return later.freeze();
    }

    /** The writers of the later versions, ascending, each once. */
    private static int[] targets(DependencyGraph later, int version, RegisterReadsFrom registers) {
        int[] writers = new int[later.first(version + 1) - later.first(version)];
        Arrays.setAll(writers, i -> registers.writers[later.to(later.first(version) + i)]);
        Arrays.sort(writers);
        int count = 0;
        for (int writer : writers) {
            if (count == 0 || writers[count - 1] != writer) {
                writers[count++] = writer;
            }
        }
        return Arrays.copyOf(writers, count);
    }

    /**
     * Whether some order of the versions puts no rw on a cycle. It tries one: writers in the order of their known
     * dependencies, and where those leave a choice or form a cycle, in the order in which they began.
     */
    static boolean hasOrderWithoutMisses(RegisterReadsFrom registers, AssumedVersionOrders assumed, Order order) {
        DependencyGraph known = of(registers, assumed, order);
        int size = registers.transactions.size();
        DynamicTopologicalOrder commits = new DynamicTopologicalOrder(known.nodes(), Long.MAX_VALUE);
        DependencyGraph graph = new DependencyGraph(known.nodes());
        for (int edge = 0; edge < known.edges(); edge++) {
            commits.add(known.from(edge), known.to(edge), known.kind(edge), known.cause(edge));
            graph.add(known.from(edge), known.to(edge), known.kind(edge), known.cause(edge));
        }
        commits.arrange(IntStream.range(0, size).toArray());
        VersionOrderSearch.addOrder(registers, commits, graph);
        DependencyGraph core = graph.freeze().core(-1);
        return IntStream.range(0, core.edges()).noneMatch(edge -> core.kind(edge) == RW);
    }
}
