package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.ProcessEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault on the timeline. Times are seconds.
 *
 * @param proved the start and end of the period in which its effect was measured; null if it had none
 * @param nodes all nodes that it concerns
 * @param effects what it did to nodes; empty unless that was proved
 * @param guilty whether a call-point search has shown that it causes the violation
 */
record FaultBand(
        String id,
        String name,
        String summary,
        double from,
        double to,
        @Nullable List<Double> proved,
        List<String> nodes,
        List<Effect> effects,
        boolean guilty) {
    record Effect(List<String> nodes, Bar bar) {}

    static FaultBand of(ReportInput run, FaultSpan span, boolean guilty) {
        Window fault = span.fault();
        // A search of a deployment is one fault on all nodes, and only the rows of the versions show which of them
        // changed.
        boolean spansSearch = fault.kind().equals("upgrade")
                && run.optionalFile(SearchRecord::file, SearchRecord.class)
                        .filter(search -> search.is(DeploymentSeen.class))
                        .isPresent();
        List<String> linked =
                fault.links().stream().flatMap(List::stream).distinct().toList();
        return new FaultBand(
                span.id(),
                Shown.value(fault.name()),
                Shown.value(fault.summary())
                        + (span.tookEffect()
                                ? ""
                                : span.proved()
                                        ? " (refused)"
                                        : fault.healEnd() != null
                                                ? " (not proved)"
                                                : fault.healStart() == null
                                                        ? " (not healed)"
                                                        : " (heal not confirmed)"),
                ViewerData.seconds(span.from()),
                ViewerData.seconds(span.to()),
                span.tookEffect()
                        ? List.of(ViewerData.seconds(span.provedFrom()), ViewerData.seconds(span.provedTo()))
                        : null,
                Stream.concat(fault.targets().stream(), linked.stream())
                        .distinct()
                        .toList(),
                span.tookEffect() && !spansSearch
                        ? effects(span, linked, run.test().nodes().size())
                        : List.of(),
                guilty);
    }

    private static List<Effect> effects(FaultSpan span, List<String> linked, int nodeCount) {
        Window fault = span.fault();
        ProcessEffect effect = fault.traits().processEffect();
        boolean stopped = effect == ProcessEffect.KILLED || effect == ProcessEffect.PAUSED;
        boolean blocks = fault.traits().blocksLinks();
        long healing = Math.max(span.provedFrom(), Objects.requireNonNullElse(fault.healStart(), span.to()));
        List<Effect> effects = new ArrayList<>();
        // Where each node has a majority, as across a bridge, no side is the losing one.
        if (blocks
                && fault.sides().size() > 1
                && !fault.majority().isEmpty()
                && fault.majority().size() < nodeCount) {
            List<String> minority = fault.sides().stream()
                    .filter(side -> side.stream().noneMatch(fault.majority()::contains))
                    .flatMap(List::stream)
                    .toList();
            effects.add(new Effect(minority, Bar.of("impaired", span.provedFrom(), healing, "cut off")));
        } else if (blocks || !stopped) {
            List<String> hit = fault.targets().isEmpty() || stopped ? linked : fault.targets();
            effects.add(new Effect(
                    hit, Bar.of("impaired", span.provedFrom(), healing, blocks ? "partition" : fault.kind())));
        }
        if (stopped) {
            String word = effect == ProcessEffect.KILLED ? "killed" : "paused";
            effects.add(new Effect(fault.targets(), Bar.of("down", stoppedAt(span), healing, word)));
        }
        return effects;
    }

    /** A kill within a partition has its time in the proof. */
    private static long stoppedAt(FaultSpan span) {
        FaultsRecord.Proof proof = span.fault().proof();
        return proof != null && proof.measurements().get("killedAfterMillis") instanceof Number millis
                ? Math.min(span.to(), proof.from() + TimeUnit.MILLISECONDS.toNanos(millis.longValue()))
                : span.provedFrom();
    }
}
