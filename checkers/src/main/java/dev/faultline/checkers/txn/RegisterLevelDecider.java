package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import dev.faultline.checkers.txn.Isolation.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which isolation levels register transactions satisfy. The version order is unknown, so a level holds if some
 * order satisfies it, and is violated if none does. Most levels below snapshot isolation follow from the reads-from
 * relation in nearly linear time. The others need a search for an order, which has a budget.
 */
final class RegisterLevelDecider implements LevelDecider {
    private static final long STEPS_MAX = 400_000_000;
    private static final long STEPS_FOR_REMARK = 60_000_000;

    /** The maximum number of entries in all vector clocks: 400 MB. */
    private static final long CELLS_MAX = 100_000_000;

    /** Within one order, each level implies the next. The weakest violated level determines an anomaly's name. */
    private static final List<Isolation> DOWNWARD = List.of(
            Isolation.SERIALIZABLE,
            Isolation.SNAPSHOT_ISOLATION,
            Isolation.CAUSAL_CERONE,
            Isolation.READ_ATOMIC,
            Isolation.MONOTONIC_ATOMIC_VIEW,
            Isolation.READ_COMMITTED,
            Isolation.STRONG_SESSION_SNAPSHOT_ISOLATION,
            Isolation.STRONG_SESSION_READ_COMMITTED,
            Isolation.STRONG_SNAPSHOT_ISOLATION,
            Isolation.STRONG_READ_COMMITTED);

    private final RegisterReadsFrom registers;
    private final Transactions transactions;
    private final AssumedVersionOrders assumed;

    private final Map<Isolation, List<Anomaly>> decided = new EnumMap<>(Isolation.class);
    private boolean complete = true;

    RegisterLevelDecider(RegisterReadsFrom registers, Set<KeyOrder> keyOrders) {
        this.registers = registers;
        this.transactions = registers.transactions;
        this.assumed = new AssumedVersionOrders(registers, keyOrders);
    }

    /**
     * Combines two sources of anomalies. Cycles of known dependencies reveal most of them, and are named by their
     * edges. Deciding the level can infer more, which are named after the weakest violated level. If both find the same
     * name, the source with more cases is reported.
     */
    @Override
    public List<Anomaly> broken(Isolation level, boolean remark) {
        List<Anomaly> inferred = List.of();
        Undecided undecided = null;
        try {
            inferred = explained(level, remark);
            if (inferred.isEmpty()) {
                return inferred;
            }
        } catch (Undecided e) {
            undecided = e;
        }
        DependencyGraph known = RegisterDependencies.of(registers, assumed, level.order);
        ForbiddenCycleSearch cycles = new ForbiddenCycleSearch(
                transactions,
                level.rule == Rule.UPDATES ? UpdateSerializability.of(transactions, known) : known,
                level,
                new RegisterEdgeExplainer(registers, assumed, null),
                true,
                false);
        Map<String, List<Anomaly>> byName = new LinkedHashMap<>();
        for (List<Anomaly> some : List.of(assumed.contradictions, lostUpdates(level), inferred, cycles.find(false))) {
            some.stream()
                    .collect(Collectors.groupingBy(Anomaly::name, LinkedHashMap::new, Collectors.toList()))
                    .forEach((name, cases) -> byName.merge(name, cases, RegisterLevelDecider::better));
        }
        if (undecided != null && byName.isEmpty()) {
            throw undecided;
        }
        complete = !level.rule.implies(Rule.MONOTONIC)
                || byName.keySet().stream().anyMatch(name -> name.contains("-item") || name.equals("lost-update"))
                || RegisterDependencies.hasOrderWithoutMisses(registers, assumed, level.order);
        return byName.values().stream().flatMap(List::stream).toList();
    }

    /** Picks the list with more cases or, on a tie, the one with the shorter counterexample. */
    private static List<Anomaly> better(List<Anomaly> some, List<Anomaly> others) {
        if (some.size() != others.size()) {
            return some.size() > others.size() ? some : others;
        }
        Comparator<Anomaly> bySize = Comparator.comparingInt(Anomaly::size);
        return bySize.compare(Collections.min(others, bySize), Collections.min(some, bySize)) < 0 ? others : some;
    }

    @Override
    public boolean holds(Isolation level) {
        return decide(level, true).isEmpty();
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    /** Returns the anomalies of the weakest violated level that this level implies. */
    private List<Anomaly> explained(Isolation level, boolean remark) {
        List<Anomaly> anomalies = decide(level, remark);
        if (anomalies.isEmpty()) {
            return anomalies;
        }
        List<Anomaly> graver = mostSevere(level, Order.NONE);
        graver = graver.isEmpty() ? mostSevere(level, level.order) : graver;
        return named(level, graver.isEmpty() ? anomalies : graver);
    }

    /**
     * Renames G-single to G-nonadjacent if the history satisfies a level that forbids G-single. Inferred edges can hide
     * a cycle's other rw edges.
     */
    private List<Anomaly> named(Isolation level, List<Anomaly> anomalies) {
        boolean single = anomalies.stream().anyMatch(anomaly -> anomaly.name().equals("G-single-item"));
        boolean above = level.rule == Rule.PREFIX || (level.rule != Rule.SINGLE && level.rule.implies(Rule.SINGLE));
        if (!single || !above || !isKept(Isolation.CONSISTENT_VIEW)) {
            return anomalies;
        }
        return anomalies.stream()
                .map(anomaly -> anomaly.name().equals("G-single-item") ? anomaly.named("G-nonadjacent-item") : anomaly)
                .toList();
    }

    private boolean isKept(Isolation level) {
        try {
            return decide(level, true).isEmpty();
        } catch (Undecided e) {
            return false;
        }
    }

    /** Returns the anomalies of the weakest violated level below this one that has the given order, if any. */
    private List<Anomaly> mostSevere(Isolation level, Order order) {
        List<Anomaly> last = List.of();
        for (Isolation weaker : DOWNWARD) {
            if (weaker != level && weaker.order == order && level.implies(weaker)) {
                if (!isBroken(weaker)) {
                    break;
                }
                last = decide(weaker, true);
            }
        }
        return last;
    }

    /** Whether the level can be shown to be violated within the smaller budget. */
    private boolean isBroken(Isolation level) {
        try {
            return !decide(level, true).isEmpty();
        } catch (Undecided e) {
            return false;
        }
    }

    private List<Anomaly> decide(Isolation level, boolean remark) {
        List<Anomaly> known = decided.get(level);
        if (known == null) {
            boolean implied = decided.entrySet().stream()
                    .anyMatch(stronger ->
                            stronger.getValue().isEmpty() && stronger.getKey().implies(level));
            known = implied ? List.of() : evaluate(level, remark ? STEPS_FOR_REMARK : STEPS_MAX);
            decided.put(level, known);
        }
        return known;
    }

    private List<Anomaly> evaluate(Isolation level, long stepsMax) {
        Rule rule = level.rule;
        List<Anomaly> plain = assumed.contradictions.isEmpty() ? lostUpdates(level) : assumed.contradictions;
        if (!plain.isEmpty()) {
            return plain;
        }
        return switch (rule) {
            case WRITES, READS -> anyCycles(level, assumed.withWrites(reads(level.order, rule == Rule.READS)));
            case MONOTONIC, ATOMIC ->
                anyCycles(level, assumed.withWrites(AtomicVisibilityOrder.of(registers, rule == Rule.MONOTONIC)));
            case CAUSAL -> anyCycles(level, causes(level.order, stepsMax));
            case CURSOR, PREFIX, SNAPSHOT, ALL -> {
                if (level.order != Order.REALTIME && isKeptInTime(rule)) {
                    yield List.of();
                }
                CommitOrderSearch replay = new CommitOrderSearch(registers, assumed, rule, level.order, stepsMax);
                yield replay.succeeds() ? List.of() : cycles(level, replay.contradiction());
            }
            case SINGLE, UPDATES -> versions(level, stepsMax);
        };
    }

    /**
     * Whether the rule holds even with real-time order, as it does in most stores. That leaves far fewer orders, so the
     * search is fast.
     */
    private boolean isKeptInTime(Rule rule) {
        try {
            return new CommitOrderSearch(registers, assumed, rule, Order.REALTIME, STEPS_FOR_REMARK).succeeds();
        } catch (Undecided e) {
            return false;
        }
    }

    /** Builds the graph of process or real-time order, optionally with the wr edges. */
    private DependencyGraph reads(Order order, boolean withReads) {
        DependencyGraph graph = new DependencyGraph(transactions.size());
        if (withReads) {
            CausalVisibilityOrder.addReads(registers, graph);
        }
        new PrecedenceEdges(graph, transactions, registers::happened, node -> node, node -> node).add(order.kind);
        return graph.freeze();
    }

    /** Builds the ordering constraints of causal visibility, with or without process order. */
    private DependencyGraph causes(Order order, long stepsMax) {
        DependencyGraph reads = reads(order, true);
        int[] sorted = reads.sorted(-1);
        if (sorted.length < reads.nodes()) {
            return reads;
        }
        DependencyGraph clocks = CausalClocks.of(registers, CELLS_MAX);
        clocks = clocks == null ? null : assumed.withWrites(clocks);
        if (clocks != null && order == Order.PROCESS && !hasCrashes()) {
            return clocks;
        }
        int[] components = clocks == null ? new int[transactions.size()] : clocks.components(-1);
        return assumed.withWrites(
                CausalVisibilityOrder.of(registers, order, sorted, writer -> components[writer] >= 0, stepsMax));
    }

    /** {@link CausalClocks} assumes that a client observes its own crashed transactions, which no level guarantees. */
    private boolean hasCrashes() {
        return IntStream.range(0, transactions.size()).anyMatch(one -> transactions.outcome(one) == Outcome.INFO);
    }

    /** Decides the levels that require a version order for each register, but no total order of transactions. */
    private List<Anomaly> versions(Isolation level, long stepsMax) {
        Isolation stronger = level.rule == Rule.SINGLE ? Isolation.SNAPSHOT_ISOLATION : Isolation.SERIALIZABLE;
        try {
            if (decide(stronger, true).isEmpty()) {
                return List.of();
            }
        } catch (Undecided e) {
            // the weaker level may still be decided
        }
        DependencyGraph causes = causes(Order.NONE, stepsMax);
        if (!causes.isAcyclic(-1)) {
            return cycles(Isolation.CAUSAL_CERONE, causes);
        }
        long stepsOfOrders = stepsMax < STEPS_MAX ? stepsMax / 20 : stepsMax; // a remark is not worth many orders
        if (new VersionOrderSearch(registers, level.rule, causes, stepsOfOrders).succeeds()) {
            return List.of();
        }
        return decide(stronger, false).stream()
                .map(anomaly -> level.rule == Rule.SINGLE ? anomaly.named("G-single-item") : anomaly)
                .toList();
    }

    private List<Anomaly> anyCycles(Isolation level, DependencyGraph graph) {
        return graph.isAcyclic(-1) ? List.of() : cycles(level, graph);
    }

    /** Returns the most severe cycle in each strongly connected component. The graph must have a forbidden cycle. */
    private List<Anomaly> cycles(Isolation level, DependencyGraph graph) {
        RegisterEdgeExplainer reasons = new RegisterEdgeExplainer(registers, assumed, level);
        List<Anomaly> cycles = new ForbiddenCycleSearch(transactions, graph, level, reasons, false, true).find(true);
        if (cycles.isEmpty()) {
            throw new IllegalStateException("a contradiction without a cycle that " + level.word() + " rules out");
        }
        return cycles;
    }

    /** Whether the transaction had read that version before. */
    private boolean isRepeated(int transaction, int read) {
        for (int earlier = registers.firstReads[transaction]; earlier < read; earlier++) {
            if (registers.reads[earlier] == registers.reads[read]) {
                return true;
            }
        }
        return false;
    }

    /** Finds transactions that read the same version and both overwrote it, if the level forbids that. */
    private List<Anomaly> lostUpdates(Isolation level) {
        List<Anomaly> found = new ArrayList<>();
        for (int transaction = 0; level.rule.implies(Rule.CURSOR) && transaction < transactions.size(); transaction++) {
            for (int read = registers.firstReads[transaction]; read < registers.firstReads[transaction + 1]; read++) {
                int other = registers.successors[registers.reads[read]];
                if (registers.updates[read] != RegisterReadsFrom.NONE
                        && other != transaction
                        && !isRepeated(transaction, read)) {
                    int step = registers.readSteps[read];
                    int reader = transaction;
                    found.add(Anomaly.of(
                            "lost-update",
                            transactions,
                            () -> Anomaly.who(transactions.operation(reader)) + " read register "
                                    + transactions.shownKey(transactions.key(step)) + " as "
                                    + transactions.shown(transactions.thing(step)) + " and wrote to it; "
                                    + Anomaly.who(transactions.operation(other))
                                    + " read the same value and also wrote, so one of them missed the other's write",
                            transaction,
                            other));
                }
            }
        }
        return found;
    }
}
