package dev.faultline.harness.run.stage;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.drill.record.SkippedChecks;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.HasTwoVersions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts a run that upgrades a stack on the old version, and stores which version each container had over time. */
final class OldVersionStart implements RunParticipant {
    private final RunContext run;
    private @Nullable Deployment deployment;
    private long origin;

    OldVersionStart(RunContext run) {
        this.run = run;
    }

    @Override
    public void beforeStart(Field field) {
        deployment = ((HasTwoVersions) field.system())
                .beginOnOld(field.cluster(), StackUpgrade.choice(run.test), field.clock());
        origin = field.clock().nanos();
    }

    @Override
    public void beforeLoad(Field field) {
        Deployment started = Objects.requireNonNull(deployment);
        started.noteCompletedServices();
        started.leftOut().forEach(phrase -> SkippedChecks.add(run.folder, phrase));
    }

    @Override
    public void loadStarted(Field field, long origin) {
        this.origin = origin;
    }

    @Override
    public void beforeTearDown(Cluster cluster) {
        if (deployment != null) {
            deployment.timeline().since(origin).write(run.folder);
        }
    }
}
