package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.FIRST;
import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import dev.faultline.checkers.txn.Isolation.Rule;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a commit order of register transactions that explains every read. It replays the transactions in order
 * of completion. If a read of T1's version meets T2's version instead, T2 must precede T1 or follow the reader. The
 * search chooses one of these edges and resumes at the first position that changed. A complete replay proves that the
 * level holds.
 *
 * <p>If both edges would close a cycle, the search backjumps to the latest choice that the conflict depends on. If it
 * depends on none, no order exists. The problem is NP-complete (Papadimitriou 1979). But known dependencies eliminate
 * most choices and the rest concern concurrent transactions, so a correct history costs little more than one replay.
 *
 * <p>With snapshots, each transaction has a start node, where it reads, and a commit node, where it writes. Snapshot
 * isolation also requires the later of two writers of a register to start after the earlier one commits.
 */
final class CommitOrderSearch {
    private static final int[] NOTHING = {};

    private final RegisterReadsFrom registers;
    private final Transactions transactions;
    private final AssumedVersionOrders assumed;
    private final Rule rule;
    private final Order level;

    /** The number of nodes per transaction. */
    private final int places;

    private final DynamicTopologicalOrder order;
    private final int known;

    /** The current version of each register. */
    private final int[] current;

    /** For each version, the one that it replaced, and the one that last replaced it. */
    private final int[] before;

    private final int[] after;

    /** The length of the replayed prefix of the order. */
    private int done;

    private final List<Choice> choices = new ArrayList<>();

    /** The edges added after the {@link #known} ones and, for each, the indices of the choices that it depends on. */
    private final List<Edge> edges = new ArrayList<>();

    private final List<int[]> reasons = new ArrayList<>();
    private @Nullable Edge impossible;

    /** An ordering constraint between two nodes. */
    private record Edge(int from, int to, int kind, int cause) {}

    /** A choice point: the number of the chosen edge, and its alternative. */
    private record Choice(int edge, Edge other) {}

    /**
     * Prepares the search.
     *
     * @param rule a rule that can be decided by a single commit order
     * @param stepsMax the maximum number of edges to visit
     */
    CommitOrderSearch(
            RegisterReadsFrom registers, AssumedVersionOrders assumed, Rule rule, Order level, long stepsMax) {
        this.assumed = assumed;
        this.registers = registers;
        this.transactions = registers.transactions;
        this.rule = rule;
        this.level = level;
        this.places = rule == Rule.SNAPSHOT || rule == Rule.PREFIX ? 2 : 1;
        this.order = new DynamicTopologicalOrder(places * transactions.size(), stepsMax);
        know(order, places);
        this.known = order.edges();
        this.current = new int[transactions.keys()];
        int versions = registers.writers.length;
        Arrays.setAll(current, key -> versions - current.length + key);
        this.before = new int[versions];
        this.after = new int[versions];
    }

    /** Whether some commit order satisfies the rule. */
    boolean succeeds() {
        if (!order.arrange(byEnd())) {
            return false;
        }
        while (done < order.size() && impossible == null) {
            order.count();
            if (fits(order.at(done))) {
                done++;
            }
        }
        return impossible == null;
    }

    /** After a failed search, returns the forced edges as a cyclic graph with one node per transaction. */
    DependencyGraph contradiction() {
        DependencyGraph graph = new DependencyGraph(transactions.size());
        know(graph, 1);
        for (int i = 0; i < edges.size(); i++) {
            if (reasons.get(i).length == 0) {
                addEdge(graph, edges.get(i));
            }
        }
        if (impossible != null) {
            addEdge(graph, impossible);
        }
        return graph.freeze();
    }

    private void addEdge(DependencyGraph graph, Edge edge) {
        graph.add(edge.from() / places, edge.to() / places, edge.kind(), edge.cause());
    }

    private int begin(int transaction) {
        return places * transaction;
    }

    private int end(int transaction) {
        return places * transaction + places - 1;
    }

    /** Adds the known edges: wr, rw to a version's known successor, assumed ww, and process or real-time order. */
    private void know(GraphBuilder graph, int perTransaction) {
        int last = perTransaction - 1;
        for (int transaction = 0; transaction < transactions.size(); transaction++) {
            int begin = perTransaction * transaction;
            if (last > 0 && registers.happened(transaction)) {
                graph.add(begin, begin + last, ON, ListDependencies.NONE);
            }
            for (int i = registers.firstReads[transaction]; i < registers.firstReads[transaction + 1]; i++) {
                int version = registers.reads[i];
                int writer = registers.writers[version];
                if (writer != RegisterReadsFrom.NONE) {
                    graph.add(perTransaction * writer + last, begin, WR, registers.readSteps[i]);
                }
                int successor = registers.successors[version];
                if (successor != RegisterReadsFrom.NONE && successor != transaction && matters(i)) {
                    graph.add(begin, perTransaction * successor + last, missed(), registers.readSteps[i]);
                }
            }
        }
        assumed.addWrites(
                graph,
                writer -> perTransaction * writer + last,
                writer -> perTransaction * writer + (rule == Rule.SNAPSHOT ? 0 : last));
        new PrecedenceEdges(
                        graph,
                        transactions,
                        registers::happened,
                        transaction -> perTransaction * transaction,
                        transaction -> perTransaction * transaction + last)
                .add(level.kind);
    }

    /** Whether a read must return the current version. Cursor stability requires that only before an update. */
    private boolean matters(int read) {
        return rule != Rule.CURSOR || registers.updates[read] != RegisterReadsFrom.NONE;
    }

    private int missed() {
        return rule == Rule.CURSOR ? FIRST : RW;
    }

    /**
     * Returns the commit nodes in order of completion. Those of unknown outcome come last; the topological sort moves
     * them before their readers.
     */
    private int[] byEnd() {
        int size = transactions.size();
        long[] ends = new long[size];
        int count = 0;
        for (int transaction = 0; transaction < size; transaction++) {
            if (registers.happened(transaction)) {
                ends[count++] = ((long) transactions.completed(transaction) << 32) | end(transaction);
            }
        }
        Arrays.sort(ends, 0, count);
        return Arrays.stream(ends, 0, count).mapToInt(end -> (int) end).toArray();
    }

    /** Replays a node. If that fails, it adds an edge that changes the order, and returns false. */
    private boolean fits(int node) {
        int transaction = node / places;
        if (transaction >= transactions.size()) {
            return true;
        }
        if (node == begin(transaction)) {
            for (int i = registers.firstReads[transaction]; i < registers.firstReads[transaction + 1]; i++) {
                int version = registers.reads[i];
                if (current[registers.keys[version]] != version && matters(i)) {
                    reportBadRead(transaction, i);
                    return false;
                }
            }
        }
        if (node == end(transaction)) {
            int first = registers.firstVersions[transaction];
            int next = registers.firstVersions[transaction + 1];
            for (int version = first; rule == Rule.SNAPSHOT && version < next; version++) {
                int writer = registers.writers[current[registers.keys[version]]];
                if (writer != RegisterReadsFrom.NONE && order.place(end(writer)) > order.place(begin(transaction))) {
                    conflict(writer, transaction, registers.versionSteps[version]);
                    return false;
                }
            }
            for (int version = first; version < next; version++) {
                int key = registers.keys[version];
                before[version] = current[key];
                after[current[key]] = version;
                current[key] = version;
            }
        }
        return true;
    }

    private void undo(int place) {
        while (done > place) {
            int node = order.at(--done);
            int transaction = node / places;
            if (transaction < transactions.size() && node == end(transaction)) {
                for (int version = registers.firstVersions[transaction];
                        version < registers.firstVersions[transaction + 1];
                        version++) {
                    current[registers.keys[version]] = before[version];
                }
            }
        }
    }

    /** Resolves a read whose version has already been overwritten in the current order. */
    private void reportBadRead(int reader, int read) {
        int version = registers.reads[read];
        int step = registers.readSteps[read];
        int first = registers.writers[version];
        int second = registers.writers[after[version]];
        Edge later = new Edge(begin(reader), end(second), missed(), step);
        if (first == RegisterReadsFrom.NONE || isKnown(first, second)) {
            force(later, NOTHING);
            return;
        }
        Edge earlier = new Edge(end(second), end(first), WW, step);
        if (isKnown(second, reader)) {
            force(earlier, NOTHING);
            return;
        }
        boolean stale = isOver(first, second);
        boolean nearer = !stale
                && (isOver(second, reader)
                        || order.place(end(second)) - order.place(end(first))
                                < order.place(begin(reader)) - order.place(end(second)));
        choose(nearer ? earlier : later, nearer ? later : earlier);
    }

    /** Resolves a write-write conflict: the second writer started before the first committed. */
    private void conflict(int first, int second, int step) {
        choose(new Edge(end(first), begin(second), WW, step), new Edge(end(second), begin(first), WW, step));
    }

    /** Whether the level's process or real-time order puts the first transaction before the second. */
    private boolean isKnown(int first, int second) {
        return level != Order.NONE && transactions.precedes(first, second, level == Order.PROCESS);
    }

    private boolean isOver(int first, int second) {
        return transactions.precedes(first, second, false);
    }

    /** Adds the likely edge as a new choice, or forces the other if the likely one would close a cycle. */
    private void choose(Edge likely, Edge other) {
        int @Nullable [] against = against(likely);
        if (against == null) {
            choices.add(new Choice(order.edges(), other));
            put(likely, new int[] {choices.size() - 1});
        } else {
            force(other, against);
        }
    }

    /** Adds an edge that the given choices imply. If it would close a cycle, reverses the latest choice involved. */
    private void force(Edge edge, int[] because) {
        Edge forced = edge;
        int[] ground = because;
        int @Nullable [] against = against(forced);
        while (against != null) {
            ground = union(ground, against);
            if (ground.length == 0) {
                impossible = forced;
                return;
            }
            int last = ground[ground.length - 1];
            ground = Arrays.copyOf(ground, ground.length - 1);
            forced = takeBack(last);
            against = against(forced);
        }
        put(forced, ground);
    }

    /** Undoes a choice and all edges that depend on it or on later choices, and returns its alternative. */
    private Edge takeBack(int last) {
        Choice choice = choices.get(last);
        List<Edge> lateEdges = edges.subList(choice.edge() - known, edges.size());
        List<int[]> lateReasons = reasons.subList(choice.edge() - known, reasons.size());
        List<Edge> droppedEdges = List.copyOf(lateEdges);
        List<int[]> droppedReasons = List.copyOf(lateReasons);
        order.retract(choice.edge());
        lateEdges.clear();
        lateReasons.clear();
        choices.subList(last, choices.size()).clear();
        for (int i = 0; i < droppedEdges.size(); i++) {
            int[] ground = droppedReasons.get(i);
            if (ground.length == 0 || ground[ground.length - 1] < last) {
                put(droppedEdges.get(i), ground);
            }
        }
        return choice.other();
    }

    /** Returns the choices behind the cycle that the edge would close, or null if it closes none. */
    private int @Nullable [] against(Edge edge) {
        if (!order.leads(edge.to(), edge.from())) {
            return null;
        }
        int[] ground = NOTHING;
        for (int step : order.way(edge.from())) {
            if (step >= known) {
                ground = union(ground, reasons.get(step - known));
            }
        }
        return ground;
    }

    private void put(Edge edge, int[] ground) {
        edges.add(edge);
        reasons.add(ground);
        order.put(edge.from(), edge.to(), this::undo);
    }

    /** The union of two sorted sets. */
    private static int[] union(int[] some, int[] others) {
        if (some.length == 0 || others.length == 0) {
            return some.length == 0 ? others : some;
        }
        IntArrayList all = new IntArrayList(some.length + others.length);
        int i = 0;
        int j = 0;
        while (i < some.length || j < others.length) {
            boolean fromSome = j == others.length || (i < some.length && some[i] <= others[j]);
            int next = fromSome ? some[i++] : others[j++];
            if (all.isEmpty() || all.topInt() != next) {
                all.add(next);
            }
        }
        return all.toIntArray();
    }
}
