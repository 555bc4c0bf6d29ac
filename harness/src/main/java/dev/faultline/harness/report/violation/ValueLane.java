package dev.faultline.harness.report.violation;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.chart.TimeAxis;
import dev.faultline.harness.report.stored.Call;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows the object's value over time in the longest valid linearization. A change took effect after it and all earlier
 * operations were invoked, and before it or any later one completed. Between these bounds the value may be the old or
 * the new one.
 */
final class ValueLane {
    private static final double TRACK_PIXELS = 984;

    private final Witness witness;
    private final KeyLanes lanes;

    ValueLane(Witness witness, KeyLanes lanes) {
        this.witness = witness;
        this.lanes = lanes;
    }

    /** A period with one certain value, or with two possible values. */
    record Segment(String text, long from, long to, boolean certain) {}

    void draw(Html html) {
        html.open("div", "class", "row val")
                .open("span")
                .leaf("b", "value")
                .leaf("span", " in one order", "class", "word")
                .close()
                .open("div", "class", "tr");
        for (Segment segment : segments()) {
            long from = Math.max(segment.from(), lanes.from());
            long to = Math.min(segment.to(), lanes.to());
            if (from >= to) {
                continue;
            }
            boolean fits = (to - from) * TRACK_PIXELS / (lanes.to() - lanes.from())
                    > segment.text().length() * 7 + 6;
            html.leaf(
                    "i",
                    fits ? segment.text() : "",
                    "class",
                    segment.certain() ? "at to seg" : "at to seg amb",
                    "style",
                    TimeAxis.at(from, to));
        }
        html.leaf(
                "i",
                "",
                "class",
                "at vline",
                "style",
                TimeAxis.at(witness.culprit().invokedAt()));
        html.close().close();
    }

    List<Segment> segments() {
        List<Witness.Placed> order = witness.order();
        List<Segment> segments = new ArrayList<>();
        if (order.isEmpty()) {
            return segments;
        }
        int n = order.size();
        long[] latest = new long[n];
        long bound = Call.NEVER;
        for (int i = n - 1; i >= 0; i--) {
            bound = Math.min(bound, order.get(i).call().certainAt());
            latest[i] = bound;
        }
        long earliest = 0;
        String value = order.get(0).value();
        long since = order.get(0).call().invokedAt();
        for (int i = 0; i < n; i++) {
            earliest = Math.max(earliest, order.get(i).call().invokedAt());
            String after = order.get(i).value();
            if (!after.equals(value)) {
                long until = Math.min(latest[i], lanes.to());
                add(segments, Shown.cut(value, 16), since, earliest, true);
                add(
                        segments,
                        Shown.cut(value, 16) + " or " + Shown.cut(after, 16),
                        Math.max(earliest, since),
                        until,
                        false);
                since = Math.max(since, until);
                value = after;
            }
        }
        add(segments, conclusion(Shown.cut(value, 16)), since, witness.culprit().invokedAt(), true);
        return segments;
    }

    /** Only the counterexample's last step fixes the value, and only if no other change can have taken effect after it. */
    private String conclusion(String value) {
        Call culprit = witness.culprit();
        boolean fixed = witness.before()
                .filter(last -> witness.calls().stream()
                        .filter(call -> call.index() != last.index() && call.index() != culprit.index())
                        .filter(call -> !call.reads() && call.outcome() != Outcome.FAIL)
                        .noneMatch(call -> call.certainAt() >= last.invokedAt() && call.invokedAt() <= witness.at()))
                .isPresent();
        if (fixed) {
            return "must be " + value;
        }
        return culprit.reads() ? "not " + Shown.cut(culprit.value(), 16) : value;
    }

    private static void add(List<Segment> segments, String text, long from, long to, boolean certain) {
        if (from < to) {
            segments.add(new Segment(text, from, to, certain));
        }
    }
}
