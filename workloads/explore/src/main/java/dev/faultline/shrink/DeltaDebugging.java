package dev.faultline.shrink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Delta debugging (Zeller and Hildebrandt, 2002): removes ever smaller chunks for as long as the rest fails. The result
 * is 1-minimal: without any single fault or operation it passes with its own seed and, if it is small, with several
 * others.
 *
 * @param retimes whether the faults may be changed and the load lightened, in addition to removals
 * @param listener receives each improvement
 */
record DeltaDebugging(CandidateRunner attempts, ClusterShrinker stage, boolean retimes, Consumer<Candidate> listener) {
    /** Up to this size, runs are quick enough to try other seeds too. */
    private static final int SMALL = 25;

    private static final int LARGE = 200;
    private static final long RATE_MIN = 5;
    private static final int SEEDS = 6;
    private static final Duration OVERLAP_MIN = Duration.ofMillis(50);

    private static final List<Duration> GAPS =
            Stream.of(50, 200, 1000, 3000).map(Duration::ofMillis).toList();

    /** Shrinks the first candidate that fails; empty if none does. */
    Optional<Candidate> smallest(List<Candidate> beginnings) throws InterruptedException {
        OptionalInt failing = attempts.first(beginnings);
        if (failing.isEmpty()) {
            return Optional.empty();
        }
        Candidate small = smaller(report(beginnings.get(failing.getAsInt())));
        while (true) {
            Candidate plain = retimes ? simplify(small) : small;
            small = smaller(plain);
            if (small.size() == plain.size()) {
                small = underOtherSeeds(small);
            }
            if (small.size() == plain.size()) {
                return Optional.of(small);
            }
        }
    }

    private Candidate report(Candidate candidate) {
        listener.accept(candidate);
        return candidate;
    }

    /** Removes faults and operations until no more can be removed. */
    private Candidate smaller(Candidate from) throws InterruptedException {
        Candidate small = from;
        int size;
        do {
            size = small.size();
            small = lighter(halved(small));
            small = without(small, candidate -> candidate.faults().size(), Candidate::withoutFault);
            small = without(small, Candidate::operations, Candidate::without);
        } while (small.size() < size);
        return small;
    }

    /**
     * If the failure needs a race, any removal changes the timing, so small chunks are no easier to remove than large
     * ones. For a large candidate, this therefore tries several seeds without half of the load, or without the load far
     * from faults.
     */
    private Candidate halved(Candidate from) throws InterruptedException {
        Candidate small = from;
        while (small.asked().load().size() > LARGE) {
            int load = small.asked().load().size();
            int size = small.size();
            List<Candidate> less = Stream.of(
                            TimelineShrinker.aroundFaults(small),
                            small.without(load / 2, load),
                            small.without(0, load / 2))
                    .filter(candidate -> candidate.size() < size)
                    .toList();
            small = firstOr(small, underSeeds(less));
            if (small.size() == size) {
                break;
            }
        }
        return small;
    }

    /** Shortens a generated load, and lowers its rate. */
    private Candidate lighter(Candidate from) throws InterruptedException {
        if (from.generated().isEmpty()) {
            return from;
        }
        Candidate.Load load = from.generated().get();
        List<Candidate> less = new ArrayList<>();
        for (long rate = RATE_MIN; retimes && rate < load.rate(); rate *= 4) {
            less.add(from.with(new Candidate.Load(rate, load.seconds())));
        }
        Stream.of(0L, load.seconds() / 2)
                .map(seconds -> from.with(new Candidate.Load(load.rate(), seconds)))
                .filter(shorter -> shorter.timeLimit().compareTo(from.timeLimit()) < 0)
                .forEach(less::add);
        Candidate light = firstOr(from, less);
        return light.equals(from) ? from : lighter(light);
    }

    /** Removes a range of faults or operations. */
    private interface Cut {
        Candidate without(Candidate candidate, int from, int to);
    }

    private Candidate without(Candidate from, ToIntFunction<Candidate> count, Cut cut) throws InterruptedException {
        Candidate small = from;
        for (int part = count.applyAsInt(small); part > 0; part /= 2) {
            small = without(small, count, cut, part);
        }
        return small;
    }

    /** Removes each chunk of this length that the failure does not need. */
    private Candidate without(Candidate from, ToIntFunction<Candidate> count, Cut cut, int part)
            throws InterruptedException {
        Candidate small = from;
        int needed = 0;
        while (needed < count.applyAsInt(small) && !attempts.over()) {
            List<Candidate> smaller = new ArrayList<>();
            for (int begin = needed; begin < count.applyAsInt(small); begin += part) {
                smaller.add(cut.without(small, begin, begin + part));
            }
            OptionalInt failing = attempts.first(smaller);
            if (failing.isEmpty()) {
                break;
            }
            small = report(smaller.get(failing.getAsInt()));
            needed += failing.getAsInt() * part;
        }
        return small;
    }

    /**
     * Tries to remove one more element with other seeds. This needs the most runs, so it comes last, when runs are
     * short.
     */
    private Candidate underOtherSeeds(Candidate small) throws InterruptedException {
        if (small.size() > SMALL) {
            return small;
        }
        List<Candidate> less =
                new ArrayList<>(each(small, candidate -> candidate.faults().size(), Candidate::withoutFault));
        less.addAll(each(small, Candidate::operations, Candidate::without));
        return firstOr(small, underSeeds(less));
    }

    /** All candidates that lack exactly one element. */
    private static List<Candidate> each(Candidate small, ToIntFunction<Candidate> count, Cut cut) {
        return IntStream.range(0, count.applyAsInt(small))
                .mapToObj(place -> cut.without(small, place, place + 1))
                .toList();
    }

    /** Makes the candidate easier to read without changing the number of faults and operations. */
    private Candidate simplify(Candidate from) throws InterruptedException {
        Candidate plain = firstOr(
                from,
                GAPS.stream().map(gap -> TimelineShrinker.closer(from, gap)).toList());
        if (plain.size() > SMALL) {
            return plain;
        }
        plain = withLessOverlap(plain);
        for (int fault = 0; fault < plain.faults().size(); fault++) {
            plain = firstOr(plain, underSeeds(stage.onOneNode(plain, fault)));
        }
        plain = firstOr(plain, underSeeds(stage.onThreeNodes(plain)));
        Candidate fewer = stage.withFewerClients(plain);
        return fewer.equals(plain) ? plain : firstOr(plain, underSeeds(List.of(fewer)));
    }

    /** Removes the overlaps that the failure does not need, and shortens the others. */
    private Candidate withLessOverlap(Candidate from) throws InterruptedException {
        Candidate plain = from;
        while (true) {
            List<Candidate> less = underSeeds(OverlapShrinker.removed(plain.faults()).stream()
                    .map(plain::with)
                    .toList());
            OverlapShrinker.halved(plain.faults(), OVERLAP_MIN).stream()
                    .map(plain::with)
                    .forEach(less::add);
            Candidate next = firstOr(plain, less);
            if (next.equals(plain)) {
                return plain;
            }
            plain = next;
        }
    }

    private Candidate firstOr(Candidate otherwise, List<Candidate> candidates) throws InterruptedException {
        OptionalInt failing = attempts.first(candidates);
        return failing.isEmpty() ? otherwise : report(candidates.get(failing.getAsInt()));
    }

    /** Each candidate with several seeds. The original seeds come first. */
    private static List<Candidate> underSeeds(List<Candidate> candidates) {
        List<Candidate> all = new ArrayList<>();
        for (int seed = 0; seed <= SEEDS; seed++) {
            for (Candidate candidate : candidates) {
                all.add(candidate.with(candidate.seed() + seed));
            }
        }
        return all;
    }
}
