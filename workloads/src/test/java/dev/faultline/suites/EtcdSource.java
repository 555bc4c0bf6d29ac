package dev.faultline.suites;

import java.io.IOException;
import java.nio.file.Path;

/** The ways in which a run gets three etcd pods. */
enum EtcdSource {
    MANIFESTS,
    CHART,
    /** As a user with the Role that doctor prints. */
    ATTACHED;

    /** The options that name the system. For a run that attaches, this starts the pods. */
    String options(RunningEtcd running, Path results) throws IOException, InterruptedException {
        return switch (this) {
            case MANIFESTS -> "--system " + RunningEtcd.EXAMPLE;
            case CHART -> "--system " + TestKubernetes.EXAMPLES.resolve("etcd-chart");
            case ATTACHED -> {
                running.start(RunningEtcd.OPT_IN, RunningEtcd.manifests());
                yield running.options(running.tester(results));
            }
        };
    }
}
