package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.HistoryRelaxations.Window;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a small window of conflicting completions around the event at which a search is stuck.
 *
 * <p>To refute a long history, the search must backtrack all the way to its start. But the operations that contradict a
 * completion are usually recent, and a small window can be refuted in a few thousand steps. The window doubles as long
 * as it is linearizable. A non-linearizable window is then shrunk, first at its end and then at its start, because the
 * cost of later checks grows with the number of values that it requires.
 */
final class ConflictWindowSearch {
    private static final int FIRST_WIDTH = 32;

    /** Building a subproblem also takes time, which is charged as one step per this many operations. */
    private static final int OPERATIONS_PER_STEP = 8;

    private final Supplier<HistoryRelaxations> source;
    private final int firstWidth;

    /** The rank of the last completion that a window may include. */
    private final int end;

    private @Nullable HistoryRelaxations parts;
    private int rank = -1;
    private int width;
    private long steps;
    private long peakBytes;

    ConflictWindowSearch(Supplier<HistoryRelaxations> source) {
        this(source, FIRST_WIDTH, Operation.NEVER);
    }

    /**
     * Creates a narrowing with explicit bounds.
     *
     * @param firstWidth the number of completions on each side in the first window
     * @param end the rank of the last completion that a window may include
     */
    ConflictWindowSearch(Supplier<HistoryRelaxations> source, int firstWidth, int end) {
        this.source = source;
        this.firstWidth = firstWidth;
        this.end = end;
    }

    /** Restricts the windows to the prefix that ends with the given operation's completion. */
    static ConflictWindowSearch until(Operation last, Supplier<HistoryRelaxations> source) {
        return new ConflictWindowSearch(source, FIRST_WIDTH, last.completedRank());
    }

    /** The total cost of all checks so far. */
    long steps() {
        return steps;
    }

    /** The peak memory of any one check. */
    long peakBytes() {
        return peakBytes;
    }

    /** Finds operations that conflict regardless of all others, or returns null if it finds none within the budget. */
    LinearizationSearch.@Nullable Impossible around(int newRank, Budget budget) {
        HistoryRelaxations known = parts == null ? source.get() : parts;
        parts = known;
        if (newRank != rank) {
            rank = newRank;
            width = firstWidth;
        }
        for (long limit = steps + budget.steps(); steps < limit; width *= 2) {
            Window window = known.around(rank, width, end);
            LinearizationSearch.Result result = search(known, window, budget.atMost(limit - steps));
            if (result instanceof LinearizationSearch.Impossible) {
                List<Operation> clash = known.clash(shortest(known, window, budget));
                return new LinearizationSearch.Impossible(steps, clash, "", rank);
            } else if (!(result instanceof LinearizationSearch.Found) || known.hasAll(window, end)) {
                return null;
            }
        }
        return null;
    }

    private Window shortest(HistoryRelaxations known, Window impossible, Budget budget) {
        int[] ranks = known.completionsIn(impossible);
        int last = bisect(-1, ranks.length - 1, to -> search(known, new Window(ranks[0], ranks[to]), budget));
        int first = bisect(last + 1, 0, from -> search(known, new Window(ranks[from], ranks[last]), budget));
        return new Window(ranks[first], ranks[last]);
    }

    /** Finds by binary search the index closest to {@code other} whose window is known to be non-linearizable. */
    private static int bisect(int other, int impossible, IntFunction<LinearizationSearch.Result> query) {
        int good = other;
        int bad = impossible;
        while (Math.abs(bad - good) > 1) {
            int middle = (good + bad) / 2;
            if (query.apply(middle) instanceof LinearizationSearch.Impossible) {
                bad = middle;
            } else {
                good = middle;
            }
        }
        return bad;
    }

    private LinearizationSearch.Result search(HistoryRelaxations known, Window window, Budget budget) {
        SearchPortfolio query = new SearchPortfolio(known.knowing(window), budget);
        LinearizationSearch.Result result = query.run();
        steps += result.steps() + known.size() / OPERATIONS_PER_STEP;
        peakBytes = Math.max(peakBytes, query.peakBytes());
        return result;
    }
}
