package dev.faultline.checkers.linear;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Interleaves two searches and returns the first result, because a history that is hard for one is often easy for the
 * other.
 *
 * <p>The <em>exact</em> search counts the uses of each class of crashed operations. The <em>relaxed</em> search may
 * reuse an invoked class without limit, which keeps the counts out of its configurations. If it finds no linearization,
 * none exists. If it finds one that overuses a class, it restarts and counts that class: this is counterexample-guided
 * abstraction refinement (Clarke et al. 2000). The relaxed search is skipped if the model may have many states, because
 * a reusable operation could then generate new states forever.
 *
 * <p>When a search stops advancing, {@link ConflictWindowSearch} checks whether a few nearby completions conflict, which is much
 * faster than exhausting the search.
 *
 * <p>Turns are measured in steps, so the result is the same on every machine. Their length doubles each round.
 */
final class SearchPortfolio {
    private static final long FIRST_TURN = 1 << 14;

    private final long firstTurn;
    private final SearchProblem problem;
    private final Budget budget;
    private final Deque<LinearizationSearch> arms = new ArrayDeque<>();
    private final long bytesOfArm;
    private final @Nullable ConflictWindowSearch narrowing;

    /** The number of steps without progress that triggers narrowing, and also the budget of that narrowing. */
    private long stallLimit;

    /** The steps spent by finished searches and by narrowing. */
    private long stepsBefore;

    private long peakBytes;

    SearchPortfolio(SearchProblem problem, Budget budget) {
        this(problem, budget, null);
    }

    /** Creates a portfolio. {@code narrowing} is null if the model does not support it. */
    SearchPortfolio(SearchProblem problem, Budget budget, @Nullable ConflictWindowSearch narrowing) {
        this(problem, budget, narrowing, FIRST_TURN);
    }

    /** Sets the steps of the first turn. A low number makes small problems exercise the code meant for large ones. */
    SearchPortfolio(SearchProblem problem, Budget budget, @Nullable ConflictWindowSearch narrowing, long firstTurn) {
        this.firstTurn = firstTurn;
        this.narrowing = narrowing;
        this.stallLimit = firstTurn;
        this.problem = problem;
        this.budget = budget;
        int classes = problem.kindOfClass.length;
        boolean relaxes = classes > 0 && problem.transitions.areFew();
        this.bytesOfArm = relaxes ? Math.max(1, budget.bytes() / 2) : budget.bytes();
        if (relaxes) {
            arms.add(new LinearizationSearch(problem, budget, bytesOfArm, new boolean[classes]));
        }
        boolean[] all = new boolean[classes];
        Arrays.fill(all, true);
        arms.add(new LinearizationSearch(problem, budget, bytesOfArm, all));
    }

    long peakBytes() {
        notePeak();
        return peakBytes;
    }

    LinearizationSearch.Result run() {
        LinearizationSearch.@Nullable Exhausted lastEnd = null;
        for (long turn = firstTurn; !arms.isEmpty(); turn *= 2) {
            for (int i = arms.size(); i > 0; i--) {
                LinearizationSearch arm = arms.removeFirst();
                LinearizationSearch.Result result = arm.goOn(
                        Math.min(turn, budget.steps() - steps(arm)), narrowing == null ? Long.MAX_VALUE : stallLimit);
                if (result instanceof LinearizationSearch.Exhausted exhausted && exhausted.kind() != Cause.BYTES) {
                    return new LinearizationSearch.Exhausted(exhausted.cause(), steps(arm), exhausted.kind());
                } else if (result instanceof LinearizationSearch.Exhausted exhausted) {
                    lastEnd = exhausted;
                    end(arm);
                } else if (result instanceof LinearizationSearch.Overused used) {
                    end(arm);
                    arms.addLast(new LinearizationSearch(problem, budget, bytesOfArm, used.classesToCount()));
                } else if (result != null) {
                    LinearizationSearch.Result counted = result.withSteps(steps(arm));
                    end(arm);
                    return counted;
                } else if (steps(arm) >= budget.steps()) {
                    return new LinearizationSearch.Exhausted(
                            "the search reached its limit of " + budget.steps() + " steps", steps(arm), Cause.STEPS);
                } else {
                    arms.addLast(arm);
                    LinearizationSearch.Impossible few = narrow(arm);
                    if (few != null) {
                        return few;
                    }
                }
            }
        }
        String cause = lastEnd == null ? "no search was started" : lastEnd.cause();
        return new LinearizationSearch.Exhausted(cause, stepsBefore, Cause.BYTES);
    }

    private LinearizationSearch.@Nullable Impossible narrow(LinearizationSearch arm) {
        if (narrowing == null || arm.stalledSteps() < stallLimit) {
            return null;
        }
        long bytesLeft = Math.max(
                1,
                budget.bytes()
                        - arms.stream().mapToLong(LinearizationSearch::bytes).sum());
        long before = narrowing.steps();
        LinearizationSearch.Impossible few = narrowing.around(
                arm.furthestRank(),
                budget.atMost(Math.max(1, Math.min(stallLimit, budget.steps() - steps())))
                        .bytes(bytesLeft));
        stepsBefore += narrowing.steps() - before;
        stallLimit *= 2;
        notePeak(narrowing.peakBytes());
        return few == null ? null : few.withSteps(steps());
    }

    private void end(LinearizationSearch arm) {
        stepsBefore += arm.steps();
        notePeak(arm.bytes());
    }

    private void notePeak(long... more) {
        long now = arms.stream().mapToLong(LinearizationSearch::bytes).sum()
                + Arrays.stream(more).sum();
        peakBytes = Math.max(peakBytes, now);
    }

    /** The total steps so far, including those of the running search, which is not in the queue. */
    private long steps(LinearizationSearch arm) {
        return steps() + arm.steps();
    }

    private long steps() {
        return stepsBefore + arms.stream().mapToLong(LinearizationSearch::steps).sum();
    }
}
