package dev.faultline.compose;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.image.Before;
import dev.faultline.harness.image.Check;
import dev.faultline.harness.image.Once;
import dev.faultline.harness.option.Options;
import java.util.Optional;

/** Passes each step of a cluster's start to the version that the cluster begins with. */
record VersionedStart(StackVersions versions) implements Before, Once, Check.Probe {

    @Override
    public void await(Node node, Cluster cluster) {
        versions.register(node, cluster);
        versions.setup(cluster).order().await(node, cluster);
    }

    @Override
    public void prepareWithoutNodes(Cluster cluster) {
        versions.setup(cluster).order().prepareWithoutNodes(cluster);
    }

    @Override
    public void afterRefusal(Node node, Cluster cluster, ProviderException refusal) {
        versions.setup(cluster).order().afterRefusal(node, cluster, refusal);
    }

    @Override
    public void afterStart(Node node, Cluster cluster) {
        versions.setup(cluster).order().afterStart(node, cluster);
    }

    @Override
    public Optional<String> failure(Node node) throws Exception {
        return versions.setup(node).poll(node);
    }

    @Override
    public void prepare(Cluster cluster, Options options) {
        versions.setup(cluster).prepare(cluster, options);
    }

    @Override
    public void reset(Cluster cluster) {
        versions.setup(cluster).reset(cluster);
        versions.of(cluster).ifPresent(ClusterVersions::chooseSetup);
    }
}
