package dev.faultline.harness.fault.network;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.internal.Durations;
import dev.faultline.harness.net.Impairment;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.net.Network;
import dev.faultline.harness.net.Transfer;
import dev.faultline.harness.net.Transfer.Leg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An active bandwidth limit or fragmentation, proved by transfers on test connections through the proxies, opened from
 * both ends. Only the affected direction may be impaired.
 */
final class TransferInjection implements Injection {
    private final Field field;
    private final Network network;
    private final Reach reach;
    private final Passage passage;
    private final Map<String, Sample> before;
    private final Map<String, Sample> standing;
    private final long from;
    private final Duration measuredFor;
    private Map<String, Sample> ending = Map.of();
    private long to;

    /** The transfers in the impaired direction and in the opposite one, on connections opened from each end. */
    private record Sample(List<Leg> hit, List<Leg> spared) {}

    TransferInjection(Field field, Reach reach, Impairment how, Passage passage) {
        this.field = field;
        this.network = field.cluster().network();
        this.reach = reach;
        this.passage = passage;
        this.before = measure(this::plain);
        reach.impair(network, how);
        this.from = field.clock().nanos();
        this.standing = measure(this::undisturbed);
        this.measuredFor = Duration.ofNanos(field.clock().nanos() - from);
    }

    private Map<String, Sample> measure(Predicate<Sample> undisturbed) {
        return Looks.undisturbed(() -> reach.each(field.cluster(), this::sample, this::sample), undisturbed);
    }

    private Sample sample(String node) {
        Transfer transfer = network.clientTransfer(node, passage.bytes());
        return new Sample(
                reach.direction().hit(transfer.there(), transfer.back()),
                reach.direction().spared(transfer.there(), transfer.back()));
    }

    private Sample sample(Link link) {
        BothEnds<Transfer> ends =
                BothEnds.of(field.cluster(), link, (opener, other) -> network.transfer(opener, other, passage.bytes()));
        Transfer opened = ends.opened();
        Transfer accepted = ends.accepted();
        return new Sample(
                List.of(opened.there(), accepted.back()),
                reach.links().contains(link.reversed()) ? List.of() : List.of(opened.back(), accepted.there()));
    }

    @Override
    public Duration measuredFor() {
        return measuredFor;
    }

    @Override
    public void observe() {
        ending = measure(this::undisturbed);
        to = field.clock().nanos();
    }

    @Override
    public void heal() {
        reach.unimpair(network);
    }

    @Override
    public Evidence evidence() {
        Map<String, Sample> after = measure(this::plain);
        boolean proved = !ending.isEmpty()
                && before.values().stream().allMatch(this::plain)
                && standing.values().stream().allMatch(this::impaired)
                && ending.values().stream().allMatch(this::impaired)
                && after.values().stream().allMatch(this::plain);
        Map<String, Object> numbers = new TreeMap<>();
        List<String> parts = new ArrayList<>();
        for (String way : before.keySet()) {
            Map<String, Object> times = new TreeMap<>();
            put(times, "before", before.get(way));
            put(times, "during", standing.get(way));
            put(times, "atEnd", ending.get(way));
            put(times, "after", after.get(way));
            numbers.put(way, times);
            parts.add(summary(way, after));
        }
        return new Evidence(
                proved,
                from,
                to,
                "a transfer of " + passage.bytes() + " bytes in each direction through the proxies"
                        + (reach.ofClients() ? "" : ", for connections opened from either side"),
                String.join("; ", parts),
                numbers);
    }

    private boolean plain(Sample sample) {
        return sample.hit().stream().allMatch(passage::plain)
                && sample.spared().stream().allMatch(passage::plain);
    }

    private boolean undisturbed(Sample impaired) {
        return impaired.hit().stream().noneMatch(passage::mayBeDisturbed)
                && impaired.spared().stream().allMatch(passage::plain);
    }

    private boolean impaired(Sample sample) {
        return sample.hit().stream().allMatch(passage::impaired)
                && sample.spared().stream().allMatch(passage::plain);
    }

    private String summary(String way, Map<String, Sample> after) {
        Stream<Sample> during = Stream.of(standing, ending).flatMap(at -> Stream.ofNullable(at.get(way)));
        List<Sample> samples = during.toList();
        String hit = figure(samples, Sample::hit, Comparator.reverseOrder(), passage::ofImpaired);
        String spared = figure(samples, Sample::spared, Comparator.naturalOrder(), passage::ofPlain);
        return Reach.probesOn(way) + " arrived " + hit
                + (spared.isEmpty() ? "" : ", and in the opposite direction " + spared) + "; they arrived "
                + plainFigure(before.get(way)) + " before the fault and " + plainFigure(after.get(way))
                + " after the heal";
    }

    private String plainFigure(@Nullable Sample sample) {
        return figure(
                Stream.ofNullable(sample).toList(),
                s -> Stream.concat(s.hit().stream(), s.spared().stream()).toList(),
                Comparator.naturalOrder(),
                passage::ofPlain);
    }

    /** Describes the leg with the greatest degree in this order; empty if there are no legs. */
    private String figure(
            List<Sample> samples,
            Function<Sample, List<Leg>> legs,
            Comparator<Long> order,
            Function<Leg, String> words) {
        return samples.stream()
                .flatMap(sample -> legs.apply(sample).stream())
                .max(Comparator.comparing(passage::degree, order))
                .map(words)
                .orElse("");
    }

    private static void put(Map<String, Object> times, String when, @Nullable Sample sample) {
        if (sample != null) {
            times.put(when, Map.of("hit", numbers(sample.hit()), "spared", numbers(sample.spared())));
        }
    }

    private static List<Map<String, Object>> numbers(List<Leg> legs) {
        return legs.stream()
                .map(leg -> Map.<String, Object>of(
                        "bytes", leg.bytes(),
                        "millis", Durations.millis(leg.time()),
                        "pieces", leg.pieces()))
                .toList();
    }
}
