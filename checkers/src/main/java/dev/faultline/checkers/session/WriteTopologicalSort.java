package dev.faultline.checkers.session;

import static dev.faultline.checkers.session.SessionAccesses.NONE;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the writes can be ordered so that each follows its dependencies and the writes that are
 * {@linkplain WriteOrderConstraints older}. It runs Kahn's topological sort (1962) backwards, in linear time, by repeatedly removing accesses
 * without successors. Any access that remains leads to a cycle.
 */
final class WriteTopologicalSort {
    private static final int EVERY = -1;
    private static final long STEPS_MAX = 300_000_000;
    private static final int CYCLES_TRIED = 16;

    /** The number of incoming edges of an access apart from pairs: two for session order, and one for reads-from. */
    private static final int SESSION_AND_READ = 3;

    private final SessionAccesses accesses;
    private final boolean readsAfterWrites;
    private final boolean readsAfterReads;
    private final boolean writesAfterWrites;
    private final boolean writesAfterReads;
    private final WriteOrderConstraints constraints;
    private final int reader;

    /** The pairs, grouped by their newer write, and the offset of each write's group. */
    private final int[] firstPair;

    private final int[] pairs;

    /** By access: the number of its remaining direct successors, which is 0 once it is removed. */
    private final int[] followers;

    private long steps;

    WriteTopologicalSort(
            SessionAccesses accesses, Set<SessionGuarantee> guarantees, WriteOrderConstraints constraints) {
        this(accesses, guarantees, constraints, EVERY);
    }

    /**
     * Creates the dependency graph.
     *
     * @param reader the only session whose reads count, or -1 for all
     */
    WriteTopologicalSort(
            SessionAccesses accesses, Set<SessionGuarantee> guarantees, WriteOrderConstraints constraints, int reader) {
        this.accesses = accesses;
        this.reader = reader;
        this.readsAfterWrites = guarantees.contains(SessionGuarantee.READ_YOUR_WRITES);
        this.readsAfterReads = guarantees.contains(SessionGuarantee.MONOTONIC_READS);
        this.writesAfterWrites = guarantees.contains(SessionGuarantee.MONOTONIC_WRITES);
        this.writesAfterReads = guarantees.contains(SessionGuarantee.WRITES_FOLLOW_READS);
        this.constraints = constraints;
        int size = accesses.size();
        this.followers = new int[size];
        this.firstPair = new int[size + 1];
        this.pairs = new int[constraints.size()];
        for (int pair = 0; pair < pairs.length; pair++) {
            firstPair[constraints.newer(pair) + 1]++;
        }
        for (int access = 0; access < size; access++) {
            firstPair[access + 1] += firstPair[access];
        }
        int[] next = firstPair.clone();
        for (int pair = 0; pair < pairs.length; pair++) {
            pairs[next[constraints.newer(pair)]++] = pair;
        }
    }

    boolean exists() {
        return take(EVERY);
    }

    /**
     * Returns a cycle of pairs, in which each newer write equals or precedes the older write of the next pair. The list
     * is empty if an order exists.
     */
    IntArrayList cycle() {
        return take(EVERY) ? new IntArrayList() : shortest(EVERY);
    }

    /**
     * Finds a cycle when each register may have its own order of all writes, so that only pairs of the same register
     * can conflict.
     *
     * @return null if the search exceeded its step limit
     */
    @Nullable
    IntArrayList cycleOfOneRegister() {
        if (take(EVERY)) {
            return new IntArrayList();
        }
        boolean[] left = new boolean[followers.length];
        for (int access = 0; access < left.length; access++) {
            left[access] = followers[access] > 0;
        }
        boolean[] tried = new boolean[accesses.keys];
        for (int pair = 0; pair < pairs.length; pair++) {
            int key = accesses.key[constraints.write(pair)];
            if (tried[key] || !left[constraints.write(pair)] || !left[constraints.newer(pair)]) {
                continue;
            }
            tried[key] = true;
            if (!take(key)) {
                return shortest(key);
            }
            if (steps > STEPS_MAX) {
                return null;
            }
        }
        return new IntArrayList();
    }

    /** Runs the topological sort and returns whether it removed every access. */
    private boolean take(int key) {
        Arrays.fill(followers, 0);
        for (int access = 0; access < followers.length; access++) {
            for (int way = 0, ways = ways(access); way < ways; way++) {
                int before = before(access, way, key);
                if (before != NONE) {
                    followers[before]++;
                }
            }
        }
        int[] ready = new int[followers.length];
        int count = 0;
        for (int access = 0; access < followers.length; access++) {
            if (followers[access] == 0) {
                ready[count++] = access;
            }
        }
        for (int done = 0; done < count; done++) {
            int access = ready[done];
            for (int way = 0, ways = ways(access); way < ways; way++) {
                int before = before(access, way, key);
                if (before != NONE && --followers[before] == 0) {
                    ready[count++] = before;
                }
            }
        }
        steps += followers.length;
        return count == followers.length;
    }

    private int ways(int access) {
        return SESSION_AND_READ + firstPair[access + 1] - firstPair[access];
    }

    /** Returns the predecessor along one incoming edge: session order, reads-from, or a pair of that key. */
    private int before(int access, int way, int key) {
        boolean write = accesses.isWrite(access);
        if (way != 0 && way < SESSION_AND_READ && reader != EVERY && accesses.session[access] != reader) {
            return NONE;
        }
        return switch (way) {
            case 0 -> (write ? writesAfterWrites : readsAfterWrites) ? accesses.writeBefore[access] : NONE;
            case 1 -> (write ? writesAfterReads : readsAfterReads) ? accesses.readBefore[access] : NONE;
            case 2 -> write ? NONE : Math.max(NONE, accesses.writer[access]);
            default -> {
                int pair = pairs[firstPair[access] + way - SESSION_AND_READ];
                yield key == EVERY || accesses.key[access] == key ? constraints.write(pair) : NONE;
            }
        };
    }

    /** Tries several pairs that are known to lie on cycles, and returns the cycle with the fewest pairs. */
    private IntArrayList shortest(int key) {
        IntArrayList best = new IntArrayList();
        IntArrayList candidates = onCycles(key);
        candidates.sort(null); // pairs that came first are easier to explain
        for (int i = 0; i < Math.min(CYCLES_TRIED, candidates.size()) && best.size() != 1; i++) {
            IntArrayList cycle = through(candidates.getInt(i), key);
            best = best.isEmpty() || cycle.size() < best.size() ? cycle : best;
        }
        if (best.isEmpty()) {
            throw new IllegalStateException("accesses come before each other without any pair");
        }
        return best;
    }

    /** Finds pairs on cycles. Every remaining access has a remaining successor, so following them reaches a cycle. */
    private IntArrayList onCycles(int key) {
        int[] next = new int[followers.length];
        int[] pairTo = new int[followers.length];
        for (int access = 0; access < followers.length; access++) {
            for (int way = 0, ways = followers[access] > 0 ? ways(access) : 0; way < ways; way++) {
                int before = before(access, way, key);
                if (before != NONE) {
                    next[before] = access;
                    pairTo[before] = way < SESSION_AND_READ ? NONE : pairs[firstPair[access] + way - SESSION_AND_READ];
                }
            }
        }
        IntArrayList found = new IntArrayList();
        int[] passedFrom = new int[followers.length];
        for (int start = 0; start < followers.length && found.size() < CYCLES_TRIED; start++) {
            int access = start;
            while (followers[access] > 0 && passedFrom[access] == 0) {
                passedFrom[access] = start + 1;
                access = next[access];
            }
            if (followers[access] > 0 && passedFrom[access] == start + 1) {
                int first = access;
                do {
                    if (pairTo[access] != NONE) {
                        found.add(pairTo[access]);
                    }
                    access = next[access];
                    passedFrom[access] = -1;
                } while (access != first);
            }
        }
        return found;
    }

    /** Returns the pairs of the shortest cycle through the given pair. */
    private IntArrayList through(int start, int key) {
        Path path = path(constraints.newer(start), constraints.write(start), key, pairs.length);
        IntArrayList cycle = new IntArrayList();
        cycle.add(start);
        for (int pair : path.pairs.toIntArray()) {
            if (pair != NONE) {
                cycle.add(pair);
            }
        }
        return cycle;
    }

    /**
     * A path in the dependency graph.
     *
     * @param pairs for each edge, its pair, or {@link SessionAccesses#NONE} for session order and reads-from
     */
    record Path(IntArrayList accesses, IntArrayList pairs) {}

    /** Returns the path by which a write became visible to an access, using only pairs below the given number. */
    Path visibilityPath(int from, int to, int pairsBelow) {
        return path(from, to, EVERY, pairsBelow);
    }

    /** Searches backwards, breadth first, for the path with the fewest pairs and reads-from edges. */
    private Path path(int from, int to, int key, int pairsBelow) {
        int[] after = new int[followers.length];
        int[] pairTo = new int[followers.length];
        Arrays.fill(after, NONE);
        Arrays.fill(pairTo, NONE);
        IntArrayList near = new IntArrayList();
        IntArrayList far = new IntArrayList();
        near.add(to);
        after[to] = to;
        while (after[from] == NONE && !near.isEmpty()) {
            while (!near.isEmpty()) {
                int access = near.popInt();
                for (int way = 0, ways = ways(access); way < ways; way++) {
                    int before = before(access, way, key);
                    int pair = way < SESSION_AND_READ ? NONE : pairs[firstPair[access] + way - SESSION_AND_READ];
                    if (before == NONE || after[before] != NONE || pair >= pairsBelow) {
                        continue;
                    }
                    if (way < SESSION_AND_READ - 1) {
                        after[before] = access;
                        near.add(before);
                    } else {
                        far.add(before);
                        far.add(access);
                        far.add(pair);
                    }
                }
            }
            for (int i = 0; i < far.size(); i += 3) {
                int before = far.getInt(i);
                if (after[before] == NONE) {
                    after[before] = far.getInt(i + 1);
                    pairTo[before] = far.getInt(i + 2);
                    near.add(before);
                }
            }
            far.clear();
        }
        if (after[from] == NONE) {
            throw new IllegalStateException("access " + from + " never came in sight of " + to);
        }
        Path path = new Path(new IntArrayList(), new IntArrayList());
        for (int access = from; access != to; access = after[access]) {
            path.accesses.add(access);
            path.pairs.add(pairTo[access]);
        }
        path.accesses.add(to);
        return path;
    }
}
