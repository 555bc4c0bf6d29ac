package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization, depth first and without recursion.
 *
 * <p>The algorithm is just-in-time linearization (Lowe, <em>Testing for linearizability</em>, 2017). It walks the
 * events in order, and branches only at the end of an operation that is not yet linearized. There it chooses a sequence
 * of open operations that ends with that one. A configuration (event, linearized open operations, state, used crashed
 * operations) is skipped if it, or one that dominates it, was already visited ({@link VisitedConfigurations}).
 *
 * <p>These rules prune the search without changing its result:
 *
 * <ul>
 *   <li><em>Idle:</em> a read-only operation is linearized as soon as it is legal ({@link SearchCursor}).
 *   <li><em>Alike:</em> open operations with the same transitions are interchangeable, so only the one that ends first
 *       is tried. A crashed one is tried only if no such bounded operation is open.
 *   <li><em>Idle crash:</em> a crashed operation that would not change the state is skipped, unless it overwrites an
 *       open write.
 *   <li><em>Orphan</em> (single-value models): a value is not replaced while a bounded operation still requires it and
 *       no remaining operation can write it again.
 *   <li><em>Overwritten</em> (single-value models): when a blind write takes effect, every other open blind write may
 *       have taken effect unobserved just before it. Such a write becomes <em>free</em>: it can still be applied, or
 *       count as overwritten when it ends. So a write that no operation would observe is never tried early, and a
 *       configuration with more free writes dominates one with fewer ({@link VisitedConfigurations}).
 * </ul>
 *
 * <p>{@link SearchPortfolio} selects the classes of crashed operations whose uses are counted.
 *
 * <p>The problem is NP-complete (Gibbons and Korach 1997) and the worst case is exponential, hence the budget.
 */
final class LinearizationSearch {
    sealed interface Result permits Found, Impossible, Exhausted, Overused {
        /** What it cost, in the unit of {@link Budget#steps}. */
        long steps();

        Result withSteps(long newSteps);
    }

    /** A linearization, and for each operation in it the rank of the event before which it took effect. */
    record Found(List<Operation> order, int[] points, long steps) implements Result {
        @Override
        public Found withSteps(long newSteps) {
            return new Found(order, points, newSteps);
        }
    }

    /**
     * No linearization exists.
     *
     * @param clash operations that conflict regardless of all others; empty if they are not known
     * @param because why they conflict, in one line; empty if that is not known
     * @param reached the rank of the furthest event that the search reached, where the shortest non-linearizable prefix
     *     probably ends; -1 if it is not known
     */
    record Impossible(long steps, List<Operation> clash, String because, int reached) implements Result {
        @Override
        public Impossible withSteps(long newSteps) {
            return new Impossible(newSteps, clash, because, reached);
        }
    }

    /** The search stopped undecided, for the given cause. */
    record Exhausted(String cause, long steps, Cause kind) implements Result {
        @Override
        public Exhausted withSteps(long newSteps) {
            return new Exhausted(cause, newSteps, kind);
        }
    }

    /** The order uses more crashed operations than were invoked. {@link SearchPortfolio} never returns this result. */
    record Overused(boolean[] classesToCount, long steps) implements Result {
        @Override
        public Overused withSteps(long newSteps) {
            return new Overused(classesToCount, newSteps);
        }
    }

    private static final int STEPS_BETWEEN_QUESTIONS = 1 << 12;

    private static final int UNDECIDED = 0;
    private static final int POSSIBLE = 1;
    private static final int NONE_POSSIBLE = 2;

    private final SearchProblem problem;
    private final Budget budget;
    private final long bytesMax;
    private final SearchCursor walk;
    private final VisitedConfigurations memo;
    private final BacktrackStack frames;

    /** For each class of crashed operations, whether its uses are counted. */
    private final boolean[] counted;

    private long tried;
    private boolean begun;

    /** The position of the furthest choice point. */
    private int furthest;

    /** The step count when the search first reached that position. */
    private long stepsToFurthest;

    LinearizationSearch(SearchProblem problem, Budget budget, long bytes, boolean[] counted) {
        this.problem = problem;
        this.budget = budget;
        this.bytesMax = bytes;
        this.counted = counted;
        this.walk = new SearchCursor(problem, counted);
        int countedClasses = LinearizationBuilder.anyOf(counted) ? counted.length : 0;
        this.memo =
                new VisitedConfigurations(walk.words, problem.values != null, countedClasses, bytes, budget.bytes());
        this.frames = new BacktrackStack(walk.words);
    }

    /**
     * Resumes the search for about {@code turn} steps, and returns null if it is still undecided.
     *
     * @param stallLimit the number of steps without progress after which the turn ends early
     */
    @Nullable
    Result goOn(long turn, long stallLimit) {
        try {
            int answer = search(steps() + turn, stallLimit);
            if (answer == UNDECIDED) {
                return null;
            } else if (answer == NONE_POSSIBLE) {
                return new Impossible(steps(), List.of(), "", furthestRank());
            }
            LinearizationBuilder linearized = new LinearizationBuilder(problem, walk);
            boolean[] classes = counted.clone();
            return linearized.countOverused(classes) ? new Overused(classes, steps()) : linearized.found(steps());
        } catch (OutOfBudget e) {
            return new Exhausted(e.cause(), steps(), e.kind());
        } catch (OutOfMemoryError e) {
            String cause = "the heap is too small for the search's budget of " + budget.bytes() + " bytes";
            return new Exhausted(cause, steps(), Cause.BYTES);
        }
    }

    long steps() {
        return tried + memo.comparisons;
    }

    long bytes() {
        return memo.bytes() + frames.bytes();
    }

    /** The steps spent since the search first reached {@link #furthestRank}. */
    long stalledSteps() {
        return steps() - stepsToFurthest;
    }

    /** The rank of the event at the furthest choice point. */
    int furthestRank() {
        return problem.ranks[furthest];
    }

    private int search(long pause, long stallLimit) throws OutOfBudget {
        if (!begun) {
            begun = true;
            int ending = walk.advance();
            if (ending == SearchCursor.DONE) {
                return POSSIBLE;
            }
            furthest = walk.position;
            memo.add(walk);
            frames.push(walk, ending);
        }
        while (frames.depth > 0) {
            long now = steps();
            if (now >= pause || now - stepsToFurthest >= stallLimit) {
                return UNDECIDED;
            }
            int choice = nextChoice();
            if (choice == BacktrackStack.EXHAUSTED) {
                frames.pop();
                if (frames.depth > 0) {
                    frames.restore(walk);
                }
                continue;
            }
            spend();
            apply(choice);
            int ending = walk.advance();
            if (ending == SearchCursor.DONE) {
                return POSSIBLE;
            }
            if (memo.add(walk)) {
                if (walk.position > furthest) {
                    furthest = walk.position;
                    stepsToFurthest = steps();
                }
                frames.push(walk, ending);
            } else {
                frames.restore(walk);
            }
        }
        return NONE_POSSIBLE;
    }

    private void spend() throws OutOfBudget {
        tried++;
        if (tried % STEPS_BETWEEN_QUESTIONS == 0) {
            budget.progress().accept(steps());
            if (budget.cancelled().getAsBoolean()) {
                throw new OutOfBudget(Cause.CANCELLED, "the search was cancelled");
            }
            if (budget.late().getAsBoolean()) {
                throw new OutOfBudget(Cause.TIME, "the search ran out of time");
            }
            if (bytes() > bytesMax) {
                throw new OutOfBudget(Cause.BYTES, "the search needs more than its " + budget.bytes() + " bytes");
            }
        }
    }

    /**
     * The next untried choice of the top frame: first the operation that ends, then open ones by slot, then classes.
     * Encoded as in {@link SearchCursor#order}.
     */
    private int nextChoice() {
        int top = frames.depth - 1;
        int ending = frames.ending[top];
        int slots = problem.slots;
        int cursor = frames.cursor[top];
        if (cursor == 0) {
            frames.cursor[top] = 1;
            if (mayTake(ending)) {
                return ending;
            }
            cursor = 1;
        }
        if (cursor == 1) {
            frames.cursor[top] = 2;
            if (walk.isFree(problem.slotOf[ending])) {
                return ending | SearchCursor.BURIED;
            }
            cursor = 2;
        }
        for (int slot = nextOpenSlot(cursor - 2); slot < slots; slot = nextOpenSlot(slot + 1)) {
            int op = walk.openOp[slot];
            if (op != ending && isObserved(op) && mayTake(op)) {
                frames.cursor[top] = slot + 3;
                return op;
            }
        }
        for (int c = Math.max(0, cursor - 2 - slots); c < problem.kindOfClass.length; c++) {
            if (mayUse(c)) {
                frames.cursor[top] = slots + c + 3;
                return -1 - c;
            }
        }
        return BacktrackStack.EXHAUSTED;
    }

    /** The first slot from there on that is open and not linearized; the number of slots when there is none. */
    private int nextOpenSlot(int from) {
        for (int w = from >> 6; w < walk.words; w++) {
            long rest = walk.open[w] & ~walk.linearized[w];
            if (w == from >> 6) {
                rest &= -1L << from;
            }
            if (rest != 0) {
                return w * 64 + Long.numberOfTrailingZeros(rest);
            }
        }
        return problem.slots;
    }

    private boolean mayTake(int op) {
        int kind = problem.kindOf[op];
        if (problem.idle[kind]) {
            return false;
        }
        int next = problem.transitions.step(walk.state, kind);
        return next != Transitions.ILLEGAL
                && !orphans(kind, next, true)
                && (problem.kindCounts[kind] == 1 || !twinEndsBefore(kind, problem.endOf[op]));
    }

    /** A blind write is worth trying only if an operation can observe it. Otherwise the next write makes it free. */
    private boolean isObserved(int op) {
        int kind = problem.kindOf[op];
        return !problem.isBlind(kind) || isNeeded(Objects.requireNonNull(problem.values), kind);
    }

    private boolean isNeeded(RegisterTransitions values, int kind) {
        int value = values.putByKind()[kind];
        int[] needed = values.neededByKind();
        for (int slot = nextOpenSlot(0); slot < problem.slots; slot = nextOpenSlot(slot + 1)) {
            if (needed[problem.kindOf[walk.openOp[slot]]] == value) {
                return true;
            }
        }
        for (int c = 0; c < problem.kindOfClass.length; c++) {
            if (walk.invoked[c] > 0 && needed[problem.kindOfClass[c]] == value) {
                return true;
            }
        }
        return false;
    }

    private boolean mayUse(int classNumber) {
        if (walk.used[classNumber] >= walk.invoked[classNumber]) {
            return false;
        }
        int kind = problem.kindOfClass[classNumber];
        int next = problem.transitions.step(walk.state, kind);
        return next != Transitions.ILLEGAL
                && (next != walk.state || (problem.isBlind(kind) && walk.wouldFree()))
                && !orphans(kind, next, false)
                && !twinEndsBefore(kind, Integer.MAX_VALUE);
    }

    private boolean twinEndsBefore(int kind, int end) {
        for (int slot = nextOpenSlot(0); slot < problem.slots; slot = nextOpenSlot(slot + 1)) {
            int op = walk.openOp[slot];
            if (problem.kindOf[op] == kind && problem.endOf[op] < end) {
                return true;
            }
        }
        return false;
    }

    /** Whether the step replaces a value that is still required and cannot be written again. */
    private boolean orphans(int kind, int next, boolean bounded) {
        RegisterTransitions values = problem.values;
        if (values == null || next == walk.state) {
            return false;
        }
        int needs = walk.boundedNeeds[walk.state];
        if (bounded && values.neededByKind()[kind] == walk.state) {
            needs--;
        }
        return needs > 0 && walk.puts[walk.state] == 0;
    }

    private void apply(int choice) {
        if (choice >= SearchCursor.BURIED) {
            walk.bury(choice & ~SearchCursor.BURIED);
            return;
        }
        int kind = choice >= 0 ? problem.kindOf[choice] : problem.kindOfClass[-1 - choice];
        int next = problem.transitions.step(walk.state, kind);
        if (choice >= 0) {
            walk.linearize(choice);
        } else {
            walk.useClass(-1 - choice);
        }
        if (problem.isBlind(kind)) {
            walk.overwrite();
        }
        walk.state = next;
    }
}
