package dev.faultline.harness.objective.figure;

import dev.faultline.harness.store.ScalingFigures;
import java.util.List;

/** Measures how long autoscalers took to add and to remove pods. */
public final class ScalingTimes {
    private ScalingTimes() {}

    public static Measured out(RunFigures run) {
        return of(run, true)
                .or(
                        "no autoscaler was seen under a rising load; use the setting service, and a --rate such as 5:10s,5..50:20s,50");
    }

    public static Measured in(RunFigures run) {
        return of(run, false)
                .or(
                        "no autoscaler had pods to remove under a falling load; use the setting service, and a --rate such as 5:10s,50:90s,5");
    }

    private static Measured of(RunFigures run, boolean out) {
        return Measured.all(run.metrics().scaling().stream()
                .filter(change -> change.out() == out)
                .map(ScalingTimes::measured)
                .toList());
    }

    private static Measured measured(ScalingFigures change) {
        double nanos = (double) change.nanos();
        String pods = change.to() + (change.to() == 1 ? " ready pod " : " ready pods ") + Unit.DURATION.print(nanos)
                + " after the load began to " + (change.out() ? "rise" : "fall");
        if (change.reached()) {
            return Measured.of(nanos, change.workload() + " went from " + change.from() + " to " + pods);
        }
        String sentence = change.workload() + " had not reached " + pods;
        return new Measured(List.of(new Measured.Sample(nanos, true, sentence)), List.of(sentence));
    }
}
