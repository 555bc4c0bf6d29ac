package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A minimal counterexample: the completions that make a history non-linearizable. Deleting operations could create new
 * violations, so minimization <em>forgets</em> completions instead, which treats their operations as crashed. That only
 * removes constraints. A completion is forgotten if the history stays non-linearizable without it.
 *
 * <p>The operations that contradict the last completion are usually recent. So the latest completions are tried first,
 * in doubling numbers, until they conflict. If that leaves many, whole groups of one kind are forgotten at once.
 * QuickXplain (Junker 2004) minimizes the rest, with about k log n checks when k of n completions matter. Forgetting is
 * monotone, so the result is minimal if every check finished within its budget.
 *
 * @param operations the remaining completed operations, in order of invocation
 * @param minimal whether forgetting any one of them is known to make the history linearizable
 */
record MinimalCounterexample<S extends Model<S>>(List<Operation> operations, boolean minimal) {
    /** The budgets of one check and of all checks, as multiples of the original check's cost and in steps. */
    private static final long CHECKS_PER_QUERY = 1;

    private static final long STEPS_PER_QUERY = 200_000;
    private static final long CHECKS_IN_ALL = 2;
    private static final long STEPS_IN_ALL = 1_500_000;

    /** Longer histories get a smaller budget, because a step slows down with each kind of crashed operation. */
    private static final int MANY_OPERATIONS = 5000;

    /** The number of fast-path checks that the budget always covers. */
    private static final int QUICK_QUESTIONS = 20;

    /** Up to this many completions go directly to QuickXplain, without first being forgotten by kind. */
    private static final int FEW = 32;

    /**
     * In a larger counterexample only the latest completions are minimized. A stale read of a frequently written value
     * has such a counterexample: each earlier write of that value would explain the read if its completion were
     * forgotten.
     */
    private static final int MANY = 300;

    private static final int LATEST = 10;

    private static final int KINDS_MAX = 64;

    static <S extends Model<S>> MinimalCounterexample<S> of(KeyViolation<S> violation) {
        return new Shrinking<>(violation).shrink();
    }

    private static final class Shrinking<S extends Model<S>> {
        private final KeyViolation<S> violation;
        private final List<Operation> operations;

        /** Each operation with its completion forgotten. */
        private final List<Operation> crashed;

        /** For each operation, whether the current check keeps its completion. */
        private final boolean[] known;

        /** For each operation, whether checks omit it because it is forgotten and cannot affect the result. */
        private final boolean[] leftOut;

        private final SingleObjectCheck<S> decider;
        private final long stepsPerQuery;
        private long stepsLeft;
        private boolean answered = true;

        Shrinking(KeyViolation<S> violation) {
            this.violation = violation;
            this.operations = violation.clashing();
            this.crashed = operations.stream()
                    .map(operation -> operation.isOk() ? operation.crashed() : operation)
                    .toList();
            this.known = new boolean[operations.size()];
            this.leftOut = new boolean[operations.size()];
            SingleObjectCheck<S> all = violation.decider();
            boolean quick = !all.paths().isEmpty();
            boolean many = operations.size() > MANY_OPERATIONS;
            this.decider = quick && many ? new SingleObjectCheck<>(all.model(), all.budget(), all.paths(), false) : all;
            long scale = Math.max(1, operations.size() / MANY_OPERATIONS);
            this.stepsPerQuery = Math.max(STEPS_PER_QUERY, CHECKS_PER_QUERY * violation.steps()) / scale;
            this.stepsLeft = quick
                    ? Math.max(STEPS_IN_ALL, 2L * QUICK_QUESTIONS * operations.size())
                    : Math.max(STEPS_IN_ALL, CHECKS_IN_ALL * violation.steps()) / scale;
        }

        MinimalCounterexample<S> shrink() {
            List<Integer> latestFirst = completions();
            List<Integer> core = clash(latestFirst);
            if (core.isEmpty() || !isImpossible(core)) {
                core = new ArrayList<>(latestFirst.subList(0, latest(latestFirst)));
            }
            if (core.size() > FEW) {
                core = withoutKinds(core, Operation::function);
                core = withoutKinds(core, operation -> List.of(operation.function(), Edn.print(operation.value())));
            }
            dropIrrelevant(core);
            List<Integer> early = core.size() > MANY ? core.subList(LATEST, core.size()) : List.of();
            core = joined(minimize(early, false, core.subList(0, core.size() - early.size())), early);
            boolean minimal = early.isEmpty() && (answered || eachMatters(core));
            Collections.sort(core);
            return new MinimalCounterexample<>(
                    core.stream().map(operations::get).toList(), minimal);
        }

        private List<Integer> completions() {
            List<Integer> completions = new ArrayList<>();
            for (int op = 0; op < known.length; op++) {
                if (operations.get(op).isOk()) {
                    completions.add(op);
                }
            }
            completions.sort(Comparator.comparingInt(op -> -operations.get(op).completedRank()));
            return completions;
        }

        /**
         * Tries to forget whole groups, such as all reads or all writes of one value. The first non-linearizable
         * operation is always kept.
         */
        private List<Integer> withoutKinds(List<Integer> completions, Function<Operation, Object> kind) {
            int badOp = violation.misfit().invokedRank();
            Map<Object, List<Integer>> kinds = completions.stream()
                    .filter(op -> operations.get(op).invokedRank() != badOp)
                    .collect(Collectors.groupingBy(
                            op -> kind.apply(operations.get(op)), LinkedHashMap::new, Collectors.toList()));
            List<Integer> left = completions;
            for (List<Integer> group : kinds.size() <= KINDS_MAX ? kinds.values() : List.<List<Integer>>of()) {
                Set<Integer> forgotten = new HashSet<>(group);
                List<Integer> others =
                        left.stream().filter(op -> !forgotten.contains(op)).toList();
                left = isImpossible(others) ? others : left;
            }
            return new ArrayList<>(left);
        }

        /**
         * Omits forgotten reads and, for single-value models, forgotten writes whose value no operation needs. They
         * cannot affect the result, and there may be very many.
         */
        private void dropIrrelevant(List<Integer> completions) {
            Set<Integer> kept = new HashSet<>(completions);
            Set<@Nullable Object> wanted = new HashSet<>();
            boolean grew = violation.model() instanceof HoldsOneValue;
            while (grew) {
                grew = false;
                for (int op = 0; op < known.length; op++) {
                    Access access = ((HoldsOneValue) violation.model()).access(form(op, kept));
                    boolean matters = kept.contains(op) || (!access.changesNothing() && wanted.contains(access.put()));
                    grew |= matters && access.needs() && wanted.add(access.needed());
                }
            }
            for (int op = 0; op < known.length; op++) {
                Operation form = form(op, kept);
                leftOut[op] = !kept.contains(op)
                        && (violation.model().changesNothing(form)
                                || (violation.model() instanceof HoldsOneValue holder
                                        && !wanted.contains(holder.access(form).put())));
            }
        }

        private Operation form(int op, Set<Integer> kept) {
            return (kept.contains(op) ? operations : crashed).get(op);
        }

        /** Selects the completions that the deciding algorithm reported as conflicting. */
        private List<Integer> clash(List<Integer> completions) {
            Set<Integer> ranks = new HashSet<>();
            violation.impossible().clash().forEach(operation -> ranks.add(operation.invokedRank()));
            return new ArrayList<>(completions.stream()
                    .filter(op -> ranks.contains(operations.get(op).invokedRank()))
                    .toList());
        }

        /** Finds a number of latest completions that conflict, at most twice the minimum. */
        private int latest(List<Integer> latestFirst) {
            int count = 1;
            while (count < latestFirst.size() && !isImpossible(latestFirst.subList(0, count))) {
                count = Math.min(latestFirst.size(), 2 * count);
            }
            return count;
        }

        /**
         * The recursion of QuickXplain. Returns the candidates that are needed to conflict with {@code given}, assuming
         * that all of them together do. It prefers to forget earlier completions.
         */
        private List<Integer> minimize(List<Integer> given, boolean grown, List<Integer> candidates) {
            if (grown && isImpossible(given)) {
                return new ArrayList<>();
            }
            if (candidates.size() <= 1) {
                return candidates;
            }
            if (isOver()) {
                answered = false;
                return candidates;
            }
            List<Integer> late = candidates.subList(0, candidates.size() / 2);
            List<Integer> early = candidates.subList(late.size(), candidates.size());
            List<Integer> ofEarly = minimize(joined(given, late), true, early);
            List<Integer> ofLate = minimize(joined(given, ofEarly), !ofEarly.isEmpty(), late);
            return joined(ofLate, ofEarly);
        }

        private static List<Integer> joined(List<Integer> first, List<Integer> second) {
            List<Integer> both = new ArrayList<>(first);
            both.addAll(second);
            return both;
        }

        /** Retests each completion, because an undecided check may have involved some that are gone by now. */
        private boolean eachMatters(List<Integer> core) {
            answered = true;
            for (int op : List.copyOf(core)) {
                if (isOver()) {
                    return false;
                }
                List<Integer> others = new ArrayList<>(core);
                others.remove(Integer.valueOf(op));
                if (isImpossible(others)) {
                    core.remove(Integer.valueOf(op));
                }
            }
            return answered;
        }

        private boolean isOver() {
            stepsLeft = decider.budget().end() == null ? stepsLeft : 0;
            return stepsLeft <= 0;
        }

        private boolean isImpossible(List<Integer> completions) {
            if (isOver()) {
                answered = false;
                return false;
            }
            completions.forEach(op -> known[op] = true);
            List<Operation> weaker = new ArrayList<>();
            for (int op = 0; op < known.length; op++) {
                if (!leftOut[op]) {
                    weaker.add((known[op] ? operations : crashed).get(op));
                }
            }
            completions.forEach(op -> known[op] = false);
            Budget within = decider.budget().atMost(Math.min(stepsPerQuery, stepsLeft));
            LinearizationSearch.Result result = decider.decide(
                            StackQueuePruning.withoutUnseenPuts(weaker, violation.model()), within)
                    .result();
            stepsLeft -= result.steps() + weaker.size();
            answered &= !(result instanceof LinearizationSearch.Exhausted);
            return result instanceof LinearizationSearch.Impossible;
        }
    }
}
