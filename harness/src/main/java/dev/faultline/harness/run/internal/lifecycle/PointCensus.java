package dev.faultline.harness.run.internal.lifecycle;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.internal.trap.CrashPoints;
import dev.faultline.harness.fault.internal.trap.CrashPoints.Seen;
import dev.faultline.harness.run.internal.Participant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores which file calls the nodes of a run with disk faults have made. No verdict depends on it, so its failures are only logged. */
final class PointCensus implements Participant {
    private static final Logger LOG = LoggerFactory.getLogger(PointCensus.class);

    private final RunContext run;
    private @Nullable List<Seen> beforeLoad;

    PointCensus(RunContext run) {
        this.run = run;
    }

    @Override
    public void loadStarted(Field field, long origin) {
        beforeLoad = ask(field.cluster());
    }

    @Override
    public void beforeTearDown(Cluster cluster) {
        if (beforeLoad != null) {
            new CrashPoints(beforeLoad, ask(cluster), run.firstStartFaults).write(run.folder);
        }
    }

    private static List<Seen> ask(Cluster cluster) {
        try {
            return CrashPoints.ask(cluster);
        } catch (RuntimeException e) {
            LOG.warn("the crash points could not be read", e);
            return List.of();
        }
    }
}
