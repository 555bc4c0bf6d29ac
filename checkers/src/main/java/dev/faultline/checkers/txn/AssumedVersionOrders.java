package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Derives ordered pairs of a register's versions from the assumed {@link KeyOrder}s, by sweeping over the transactions
 * in time order. Each register, or each register of each process, has a <em>frontier</em>: the versions of completed
 * transactions that are not known to be older than another. A transaction's versions follow the frontier at its
 * invocation. The number of pairs is therefore about the number of steps times the concurrency per register.
 */
final class AssumedVersionOrders {
    private static final int[] EMPTY = {};

    /**
     * The nodes are versions, and an edge leads to the later one. Its cause is the step that read or wrote the later one.
     * No edge leaves an initial version, since those come before all others anyway.
     */
    final DependencyGraph pairs;

    /** An anomaly for each register that has no version order consistent with the assumptions. */
    final List<Anomaly> contradictions = new ArrayList<>();

    /** The registers with such an anomaly, whose pairs are not used to order transactions. */
    private final BitSet contradicted = new BitSet();

    private final RegisterReadsFrom registers;
    private final Transactions transactions;
    private final Set<KeyOrder> assumed;
    private final Long2ObjectOpenHashMap<int[]> frontiers = new Long2ObjectOpenHashMap<>();

    AssumedVersionOrders(RegisterReadsFrom registers, Set<KeyOrder> assumed) {
        this.registers = registers;
        this.transactions = registers.transactions;
        this.assumed = assumed;
        this.pairs = new DependencyGraph(assumed.isEmpty() ? 0 : registers.writers.length);
        frontiers.defaultReturnValue(EMPTY);
        for (int writer = 0; assumed.contains(KeyOrder.WRITES_FOLLOW_READS) && writer < transactions.size(); writer++) {
            for (int read = registers.firstReads[writer]; read < registers.firstReads[writer + 1]; read++) {
                int update = registers.updates[read];
                if (update != RegisterReadsFrom.NONE
                        && registers.writers[registers.reads[read]] != RegisterReadsFrom.NONE) {
                    pairs.add(registers.reads[read], update, WW, registers.versionSteps[update]);
                }
            }
        }
        if (assumed.contains(KeyOrder.SEQUENTIAL) || assumed.contains(KeyOrder.LINEARIZABLE)) {
            sweep();
        }
        pairs.freeze();
        findContradictions();
    }

    /** Whether the pair belongs to a register with a consistent version order. */
    boolean counts(int pair) {
        return !contradicted.get(registers.keys[pairs.to(pair)]);
    }

    private void sweep() {
        // A process has ended a transaction when it begins the next, whatever the ranks say.
        boolean inTime = assumed.contains(KeyOrder.LINEARIZABLE);
        long[] ends = IntStream.range(0, transactions.size())
                .filter(transaction -> transactions.outcome(transaction) == Outcome.OK)
                .mapToLong(one -> (long) (inTime ? transactions.completed(one) : transactions.invoked(one)) << 32 | one)
                .sorted()
                .toArray();
        int[][] found = new int[transactions.size()][];
        int ended = 0;
        for (int transaction = 0; transaction < found.length; transaction++) {
            for (; ended < ends.length && ends[ended] >> 32 < transactions.invoked(transaction); ended++) {
                end((int) ends[ended], found[(int) ends[ended]]);
                found[(int) ends[ended]] = EMPTY;
            }
            found[transaction] = registers.happened(transaction) ? begin(transaction) : EMPTY;
        }
    }

    /** The versions of a transaction, each followed by the step that read or wrote it. */
    private IntArrayList versions(int transaction) {
        IntArrayList versions = new IntArrayList();
        for (int read = registers.firstReads[transaction]; read < registers.firstReads[transaction + 1]; read++) {
            versions.add(registers.reads[read]);
            versions.add(registers.readSteps[read]);
        }
        for (int own = registers.firstVersions[transaction]; own < registers.firstVersions[transaction + 1]; own++) {
            versions.add(own);
            versions.add(registers.versionSteps[own]);
        }
        return versions;
    }

    private long frontier(int transaction, int version) {
        long process = assumed.contains(KeyOrder.LINEARIZABLE) ? 0 : transactions.process(transaction);
        return process << 32 | registers.keys[version];
    }

    /** Orders a transaction's versions after their frontiers, and returns the versions on those frontiers, sorted. */
    private int[] begin(int transaction) {
        IntArrayList versions = versions(transaction);
        IntArrayList found = new IntArrayList();
        for (int i = 0; i < versions.size(); i += 2) {
            for (int older : frontiers.get(frontier(transaction, versions.getInt(i)))) {
                pairs.add(older, versions.getInt(i), WW, versions.getInt(i + 1));
                found.add(older);
            }
        }
        found.sort(null);
        return found.toIntArray();
    }

    /** Replaces the frontier versions that a transaction found at its invocation with its own versions. */
    private void end(int transaction, int[] found) {
        IntArrayList versions = versions(transaction);
        for (int i = 0; i < versions.size(); i += 2) {
            long frontier = frontier(transaction, versions.getInt(i));
            IntArrayList left = new IntArrayList(frontiers.get(frontier));
            left.removeIf(version -> Arrays.binarySearch(found, version) >= 0);
            frontiers.put(frontier, left.toIntArray());
        }
        for (int i = 0; i < versions.size(); i += 2) {
            int version = versions.getInt(i);
            IntArrayList more = new IntArrayList(frontiers.get(frontier(transaction, version)));
            if (registers.writers[version] != RegisterReadsFrom.NONE && !more.contains(version)) {
                more.add(version);
                frontiers.put(frontier(transaction, version), more.toIntArray());
            }
        }
    }

    /**
     * Adds a ww for each pair, whose cause is the later write.
     *
     * @param from the node of the earlier writer
     * @param to the node of the later writer
     */
    void addWrites(GraphBuilder graph, IntUnaryOperator from, IntUnaryOperator to) {
        for (int pair = 0; pair < pairs.edges(); pair++) {
            int later = pairs.to(pair);
            if (counts(pair)) {
                graph.add(
                        from.applyAsInt(registers.writers[pairs.from(pair)]),
                        to.applyAsInt(registers.writers[later]),
                        WW,
                        registers.versionSteps[later]);
            }
        }
    }

    /** Returns the graph with a ww edge added for each pair. */
    DependencyGraph withWrites(DependencyGraph graph) {
        if (pairs.edges() == 0) {
            return graph;
        }
        DependencyGraph more = new DependencyGraph(graph.nodes(), graph.edges() + pairs.edges());
        for (int edge = 0; edge < graph.edges(); edge++) {
            more.add(graph.from(edge), graph.to(edge), graph.kind(edge), graph.cause(edge));
        }
        addWrites(more, node -> node, node -> node);
        return more.freeze();
    }

    private void findContradictions() {
        int[] component = pairs.components(-1);
        ShortestCycle path = new ShortestCycle(pairs, -1, component);
        // A read of an older version is the likely culprit, so pairs that lead back in time are tried first.
        for (boolean backwards : new boolean[] {true, false}) {
            for (int pair = 0; pair < pairs.edges(); pair++) {
                int from = pairs.from(pair);
                int to = pairs.to(pair);
                boolean initial = registers.writers[to] == RegisterReadsFrom.NONE;
                boolean cyclic = component[from] >= 0 && component[from] == component[to] && (to < from || !backwards);
                if ((initial || cyclic) && counts(pair)) {
                    contradicted.set(registers.keys[to]);
                    contradictions.add(contradiction(initial ? new int[] {pair} : path.close(pair, Integer.MAX_VALUE)));
                }
            }
        }
    }

    private Anomaly contradiction(int[] cycle) {
        int[] involved = Arrays.stream(cycle)
                .flatMap(pair -> IntStream.of(registers.owner(pairs.cause(pair)), registers.writers[pairs.from(pair)]))
                .distinct()
                .toArray();
        Supplier<String> sentence = () -> "the versions of register "
                + transactions.shownKey(transactions.key(pairs.cause(cycle[0]))) + " have no order: "
                + Arrays.stream(cycle).limit(4).mapToObj(this::why).collect(Collectors.joining("; "))
                + (cycle.length == 1 ? "; but that is the initial value" : cycle.length > 4 ? "; and so on" : "");
        return Anomaly.of("cyclic-versions", transactions, sentence, involved);
    }

    /** Why one transaction wrote a register before a write of another, if a pair says so. */
    Optional<String> why(int earlier, int write) {
        return IntStream.range(0, pairs.edges())
                .filter(pair -> registers.writers[pairs.from(pair)] == earlier
                        && registers.versionSteps[pairs.to(pair)] == write)
                .mapToObj(this::why)
                .findFirst();
    }

    private String why(int pair) {
        int step = pairs.cause(pair);
        return Anomaly.who(transactions.operation(registers.owner(step)))
                + (transactions.kind(step) == Transactions.READ ? " read " : " wrote ")
                + transactions.shown(transactions.thing(step)) + " after the register had held "
                + transactions.shown(transactions.thing(registers.versionSteps[pairs.from(pair)]));
    }
}
