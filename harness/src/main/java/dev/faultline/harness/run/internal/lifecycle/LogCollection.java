package dev.faultline.harness.run.internal.lifecycle;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.NodeLogs;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.internal.ApplicationExceptionLog;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the logs of all nodes, and of the services beside them, into a run's directory. */
final class LogCollection {
    private static final Logger LOG = LoggerFactory.getLogger(LogCollection.class);

    private LogCollection() {}

    /** A log that cannot be collected only causes a warning in the harness's log. */
    static void collect(SystemUnderTest system, Cluster cluster, RunFolder folder) {
        List<Node> all = Stream.concat(cluster.nodes().stream(), cluster.spares().stream())
                .distinct()
                .toList();
        cluster.each(all, node -> {
            for (String log : system.logs()) {
                try {
                    NodeLogs.collect(system, cluster, node, log, folder.logs(node.name()));
                } catch (RuntimeException e) {
                    LOG.warn("{} of {} could not be collected", log, node, e);
                }
            }
        });
        if (system instanceof ApplicationExceptionLog.Source source) {
            try {
                source.applicationLog().moveTo(folder.serviceLog("application"));
            } catch (IOException e) {
                LOG.warn("the application's exceptions could not be stored", e);
            }
        }
        if (cluster instanceof Guests guests) {
            cluster.each(guests.neighbours(), service -> {
                try {
                    NodeLogs.collect(guests, service, folder.serviceLog(service));
                } catch (RuntimeException e) {
                    LOG.warn("the log of {} could not be collected", service, e);
                }
            });
        }
    }
}
