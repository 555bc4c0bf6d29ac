package dev.faultline.harness.metrics.sampling;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.NodeMetric;
import dev.faultline.harness.store.NodeSample;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Measures how long a node's readiness check takes to succeed or fail. For etcd, the check is a request on the client
 * link.
 */
public record ReadinessCheckTimer(Node node, SystemUnderTest system, JsonLines out, LongSupplier now)
        implements Runnable {
    @Override
    public void run() {
        long start = now.getAsLong();
        boolean ready = system.ready(node);
        double millis = Math.round((now.getAsLong() - start) / 1e3) / 1e3;
        NodeMetric metric = ready ? NodeMetric.RESPONSE : NodeMetric.NO_ANSWER;
        out.append(List.of(new NodeSample(start, node.name(), Map.of(metric.key(), millis))));
    }
}
