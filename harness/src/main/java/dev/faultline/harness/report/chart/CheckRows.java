package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.stored.NodeSamples;
import dev.faultline.harness.store.internal.CheckRecord;
import dev.faultline.harness.store.internal.CheckRecord.Outcome;
import dev.faultline.harness.store.internal.CheckRecord.Phase;
import dev.faultline.harness.store.internal.CheckRecord.When;
import dev.faultline.harness.store.internal.OwnLoadRecord;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A row for the results of each named check, and one for the traffic of each of the user's loads. */
record CheckRows(NodeSamples observed, TimeAxis axis) {
    private static final int ROWS_MAX = 16;
    private static final int MARKS_MAX = 200;

    /** Where marks coincide, the first of these is shown. */
    private enum Mark {
        FALSE("cf", "check false"),
        NO_ANSWER("fi", "failed or no answer"),
        TRUE("ct", "check true"),
        NOT_YET("pd", "not true yet");

        private final String cssClass;
        private final String label;

        Mark(String cssClass, String label) {
            this.cssClass = cssClass;
            this.label = label;
        }

        static Mark of(CheckRecord result) {
            if (result.outcome() == Outcome.TRUE) {
                return TRUE;
            } else if (result.outcome() == Outcome.NO_ANSWER) {
                return NO_ANSWER;
            } else if (result.when() == When.SOMETIMES) {
                return NOT_YET;
            }
            return result.outcome() == Outcome.FALSE || result.phase() == Phase.FINAL ? FALSE : NO_ANSWER;
        }
    }

    void draw(Html html) {
        Map<String, List<CheckRecord>> rows = observed.checks().stream()
                .filter(result -> result.outcome() != Outcome.REQUIRED)
                .filter(result ->
                        result.to() != null || (result.phase() != Phase.REPORTED && result.outcome() == Outcome.TRUE))
                .sorted(Comparator.comparing(Mark::of))
                .collect(Collectors.groupingBy(CheckRecord::name, LinkedHashMap::new, Collectors.toList()));
        rows.values().stream().limit(ROWS_MAX).forEach(results -> row(html, results));
        if (!rows.isEmpty()) {
            html.open("div", "class", "row").leaf("span", "").open("div", "class", "pk");
            for (Mark mark : Mark.values()) {
                html.open("span")
                        .leaf("i", "", "class", mark.cssClass)
                        .text(mark.label)
                        .close();
            }
            if (rows.size() > ROWS_MAX) {
                html.leaf("span", "Only " + ROWS_MAX + " of " + rows.size() + " checks are shown.");
            }
            html.close().close();
        }
        observed.ownLoad().loads().stream().limit(ROWS_MAX).forEach(load -> traffic(html, load));
    }

    /** Results from before and after the history stand at its edges. */
    private void row(Html html, List<CheckRecord> results) {
        AlertRows.open(html, results.get(0).name());
        Set<Long> taken = new HashSet<>();
        for (CheckRecord result : results) {
            long slot = slot(Objects.requireNonNullElse(result.to(), 0L));
            Mark mark = Mark.of(result);
            if (taken.add(slot)) {
                bar(
                        html,
                        mark.cssClass,
                        slot,
                        slot + 1,
                        mark.label + (result.output().isEmpty() ? "" : ": " + result.output()));
            }
        }
        html.close().close();
    }

    private void traffic(Html html, OwnLoadRecord.Load load) {
        BitSet slots = new BitSet();
        load.traffic().stream()
                .filter(sample -> sample.sent() > 0 && sample.to() > Math.max(0, sample.from()))
                .forEach(sample -> slots.set((int) slot(sample.from()), (int) slot(sample.to()) + 1));
        AlertRows.open(html, "traffic of " + load.name());
        for (int from = slots.nextSetBit(0); from >= 0; from = slots.nextSetBit(slots.nextClearBit(from))) {
            bar(html, "cl", from, slots.nextClearBit(from), load.name() + " sent requests");
        }
        html.close().close();
    }

    private long step() {
        return Math.max(1, axis.cellsEnd() / MARKS_MAX);
    }

    private long slot(long at) {
        return Math.max(0, Math.min(MARKS_MAX - 1, at / step()));
    }

    private void bar(Html html, String cssClass, long from, long to, String title) {
        html.leaf(
                "i",
                "",
                "class",
                "at to " + cssClass,
                "style",
                TimeAxis.at(from * step(), to * step()),
                "title",
                Shown.cut(title, 120));
    }
}
