package dev.faultline.harness.hosts;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Resources;

/** Existing hosts do not support CPU or memory limits, so there are never any to remove. */
final class NoResourceLimits implements Resources {
    @Override
    public void limitCores(Node node, double cores) {
        throw new UnsupportedOperationException("no limits on " + node);
    }

    @Override
    public void limitMemory(Node node, long bytes) {
        throw new UnsupportedOperationException("no limits on " + node);
    }

    @Override
    public void unlimit(Node node) {}
}
