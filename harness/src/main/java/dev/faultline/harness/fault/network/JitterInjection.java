package dev.faultline.harness.fault.network;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.internal.Durations;
import dev.faultline.harness.net.Delay;
import dev.faultline.harness.net.Impairment;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.net.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Active jitter, proved by individual one-way delays on test connections through the proxies, opened from both ends.
 * The delays must vary widely in the affected direction at the start and at the end of the fault. They must vary little
 * in the opposite direction, before the fault, and after it.
 */
final class JitterInjection implements Injection {
    /**
     * Each path gets twice this many samples. They all fall within a quarter of the range only once in hundreds of
     * thousands of faults.
     */
    private static final int EXCHANGES = 6;

    private final Field field;
    private final Network network;
    private final Reach reach;
    private final Duration enough;
    private final Map<String, Sample> before;
    private final Map<String, Sample> begun;
    private Map<String, Sample> ending = Map.of();
    private final long from;
    private final Duration measuredFor;
    private long to;

    /** One-way times in the direction that is hit, and in the one that is spared. */
    private record Sample(List<Duration> hit, List<Duration> spared) {
        static final Sample NONE = new Sample(List.of(), List.of());

        Sample and(Sample later) {
            return new Sample(both(hit, later.hit), both(spared, later.spared));
        }

        private static List<Duration> both(List<Duration> some, List<Duration> more) {
            return Stream.concat(some.stream(), more.stream()).toList();
        }

        /** The difference between the longest and the shortest time; zero for an empty list. */
        static Duration spread(List<Duration> times) {
            return times.isEmpty() ? Duration.ZERO : most(times).minus(least(times));
        }

        static Duration least(List<Duration> times) {
            return times.stream().min(Duration::compareTo).orElse(Duration.ZERO);
        }

        static Duration most(List<Duration> times) {
            return times.stream().max(Duration::compareTo).orElse(Duration.ZERO);
        }

        Map<String, Object> numbers() {
            return Map.of("hitMillis", millis(hit), "sparedMillis", millis(spared));
        }

        private static List<Double> millis(List<Duration> times) {
            return times.stream().map(Durations::millis).toList();
        }
    }

    JitterInjection(Field field, Reach reach, Impairment how, int mostMillis) {
        this.field = field;
        this.network = field.cluster().network();
        this.reach = reach;
        this.enough = Duration.ofMillis(mostMillis).dividedBy(4);
        this.before = measure(this::steady);
        reach.impair(network, how);
        this.from = field.clock().nanos();
        this.begun = measure(this::spares);
        this.measuredFor = Duration.ofNanos(field.clock().nanos() - from);
    }

    private Map<String, Sample> measure(Predicate<Sample> undisturbed) {
        return Looks.undisturbed(() -> reach.each(field.cluster(), this::sample, this::sample), undisturbed);
    }

    private Sample sample(String node) {
        List<Delay> delays = network.clientDelays(node, EXCHANGES);
        return new Sample(
                delays.stream()
                        .flatMap(delay -> reach.direction().hit(delay.there(), delay.back()).stream())
                        .toList(),
                delays.stream()
                        .flatMap(delay -> reach.direction().spared(delay.there(), delay.back()).stream())
                        .toList());
    }

    private Sample sample(Link link) {
        BothEnds<List<Delay>> ends =
                BothEnds.of(field.cluster(), link, (opener, other) -> network.delays(opener, other, EXCHANGES));
        List<Delay> opened = ends.opened();
        List<Delay> accepted = ends.accepted();
        List<Duration> hit = Stream.concat(
                        opened.stream().map(Delay::there), accepted.stream().map(Delay::back))
                .toList();
        List<Duration> back = Stream.concat(
                        opened.stream().map(Delay::back), accepted.stream().map(Delay::there))
                .toList();
        return new Sample(hit, reach.links().contains(link.reversed()) ? List.of() : back);
    }

    @Override
    public Duration measuredFor() {
        return measuredFor;
    }

    @Override
    public void observe() {
        ending = measure(this::spares);
        to = field.clock().nanos();
    }

    @Override
    public void heal() {
        reach.unimpair(network);
    }

    @Override
    public Evidence evidence() {
        Map<String, Sample> after = measure(this::steady);
        boolean proved = true;
        Map<String, Object> numbers = new TreeMap<>();
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, Sample> way : begun.entrySet()) {
            Sample still = ending.getOrDefault(way.getKey(), Sample.NONE);
            Sample then = way.getValue().and(still);
            Sample first = of(before, way.getKey());
            Sample last = of(after, way.getKey());
            proved &= differs(way.getValue().hit()) && differs(still.hit()) && spares(then);
            proved &= steady(first) && steady(last);
            numbers.put(
                    way.getKey(), Map.of("before", first.numbers(), "during", then.numbers(), "after", last.numbers()));
            parts.add(Reach.probesOn(way.getKey()) + " took " + range(then.hit())
                    + (then.spared().isEmpty() ? "" : " (" + range(then.spared()) + " in the opposite direction)")
                    + "; they took " + range(first.hit()) + " before the fault and " + range(last.hit())
                    + " after the heal");
        }
        return new Evidence(
                proved,
                from,
                to,
                "individual one-way delays through the proxies, and their spread",
                String.join("; ", parts),
                numbers);
    }

    private boolean differs(List<Duration> times) {
        return Sample.spread(times).compareTo(enough) >= 0;
    }

    private boolean steady(Sample sample) {
        return !differs(sample.hit()) && spares(sample);
    }

    private boolean spares(Sample sample) {
        return !differs(sample.spared());
    }

    private static String range(List<Duration> times) {
        return Durations.millis(Sample.least(times)) + " to " + Durations.millis(Sample.most(times)) + " ms";
    }

    private static Sample of(Map<String, Sample> samples, String way) {
        Sample sample = samples.get(way);
        if (sample == null) {
            throw new IllegalStateException(way + " was never measured");
        }
        return sample;
    }
}
