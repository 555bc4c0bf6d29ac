package dev.faultline.harness.run.judge;

import dev.faultline.harness.measure.Conditions;
import dev.faultline.harness.measure.breakdown.AskedLevels;
import dev.faultline.harness.store.NodeMetric;
import dev.faultline.harness.store.NodeSample;
import dev.faultline.harness.store.TestRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Collects from a stored run what the measurement needs beside the history. */
public final class RunConditions {
    /** The key in the environment of {@code test.json} for the number of processors of the machine that ran the clients. */
    public static final String PROCESSORS = "processors";

    /** The kernel updates its load average only so often. */
    private static final int SAMPLED_EVERY_SECONDS = 5;

    private RunConditions() {}

    /**
     * @param paced false where a schedule gave each operation its time, so that no rate was requested
     * @param routed whether clients moved between nodes
     * @param since the moment from which the history has every operation
     * @param slowAfter the system's own, which counts for a run that stored none
     */
    public static Conditions of(
            TestRecord test,
            boolean paced,
            boolean routed,
            long since,
            Duration slowAfter,
            AskedLevels levels,
            Supplier<List<NodeSample>> samples) {
        long limit = Math.round(test.timeLimitSeconds() * 1e9);
        return new Conditions(
                test.concurrency(),
                paced ? test.rate() : 0,
                Math.max(0, since),
                limit,
                test.slowAfterSeconds() == null
                        ? slowAfter
                        : Duration.ofNanos(Math.round(test.slowAfterSeconds() * 1e9)),
                levels.mixed().isEmpty() ? operation -> null : levels.of(),
                loadPerProcessor(test, samples, limit),
                routed);
    }

    /** Only containers report the load of this machine. */
    private static double loadPerProcessor(TestRecord test, Supplier<List<NodeSample>> samples, long limit) {
        String processors = test.environment().getOrDefault(PROCESSORS, "");
        return processors.matches("[1-9]\\d{0,5}") ? load(samples.get(), limit) / Integer.parseInt(processors) : 0;
    }

    /**
     * The load of the machine during the run; 0 when it is not known. The kernel's average decays with a time constant of a minute, so what is
     * left of the load before the run is taken out.
     */
    static double load(List<NodeSample> samples, long limit) {
        String key = NodeMetric.HOST_LOAD.key();
        List<NodeSample> known = samples.stream()
                .filter(sample -> sample.at() <= limit && sample.values().containsKey(key))
                .sorted(Comparator.comparingLong(NodeSample::at))
                .toList();
        if (known.isEmpty()) {
            return 0;
        }
        NodeSample first = known.get(0);
        NodeSample last = known.get(known.size() - 1);
        double seconds = (double) (last.at() - first.at()) / 1e9;
        if (seconds < SAMPLED_EVERY_SECONDS) {
            return 0;
        }
        double left = Math.exp(-seconds / 60);
        return Math.max(
                0, (last.values().getOrDefault(key, 0.0) - left * first.values().getOrDefault(key, 0.0)) / (1 - left));
    }
}
