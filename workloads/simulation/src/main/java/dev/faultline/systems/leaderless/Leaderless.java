package dev.faultline.systems.leaderless;

import static java.util.stream.Collectors.joining;

import dev.faultline.clients.keyvalue.KeyValueTransactions;
import dev.faultline.harness.client.Counters;
import dev.faultline.harness.client.Locks;
import dev.faultline.harness.client.Memberships;
import dev.faultline.harness.client.Queues;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Tasks;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.VersionedTransactions.Isolation;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.ChangesMembership;
import dev.faultline.harness.system.HasLevels;
import dev.faultline.node.leaderless.LeaderlessFactory;
import dev.faultline.node.protocol.Request;
import dev.faultline.node.protocol.SetOperation;
import dev.faultline.systems.reference.ProtocolClient;
import dev.faultline.systems.reference.ReferenceHost;
import dev.faultline.systems.reference.ReferenceSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leaderless reference cluster. It uses gossip for membership and quorums for storage, and any node serves
 * requests.
 */
public final class Leaderless extends ReferenceSystem
        implements HasLevels,
                ChangesMembership,
                Registers.Offered,
                Sets.Offered,
                Counters.Offered,
                Queues.Offered,
                Locks.Offered,
                Tasks.Offered,
                Memberships.Offered,
                Transactions.Offered {
    private static final Logger LOG = LoggerFactory.getLogger(Leaderless.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    public Leaderless() {
        super(LeaderlessFactory.NAME);
    }

    @Override
    public List<Option> options() {
        List<Option> options = new ArrayList<>(LeaderlessClusterOptions.all());
        options.add(KeyValueTransactions.option(Isolation.SERIALIZABLE, Isolation.READ_COMMITTED));
        return options;
    }

    @Override
    public boolean deletes() {
        return true;
    }

    @Override
    protected Map<String, String> programOptions(Options options) {
        return LeaderlessClusterOptions.words(options);
    }

    @Override
    public void requireConsistent(Options options) {
        if (options.get("registers").equals("quorum")
                && options.all().getOrDefault("cas", "no").equals("yes")) {
            throw new IllegalArgumentException("cas: registers=quorum has no compare-and-set; use cas=no");
        }
        if (options.all().getOrDefault("resend", "no").equals("yes")) {
            throw new IllegalArgumentException("resend: this cluster would count a retried add twice; use resend=no");
        }
        super.requireConsistent(options);
    }

    @Override
    public Options ofClient(Options options, int turn) {
        return ClientConsistencyLevel.ofClient(options, turn);
    }

    @Override
    public Optional<String> level(String workload, Options options, boolean reads) {
        return ClientConsistencyLevel.of(workload, options, reads);
    }

    /** A majority. For data in replicas, as many nodes as it takes to include enough replicas of every key. */
    @Override
    public int quorum(int nodes, String workload, Options options) {
        return StorageMechanism.of(workload, options) == StorageMechanism.COPIES
                ? Math.max(quorum(nodes), StorageMechanism.nodesForCopies(nodes, options))
                : quorum(nodes);
    }

    @Override
    public String recoveryCriterion() {
        return "every member answers a read, and none waits for an anti-entropy repair that its reads depend on";
    }

    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return StorageMechanism.quorumsOverlap(options) ? ReadGuarantee.FRESH : ReadGuarantee.MAY_BE_STALE;
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        String silent = cluster.nodes().stream()
                .filter(node -> !isOutsider(node) && !reads(node, timeout))
                .map(Node::name)
                .collect(joining(" "));
        if (!silent.isEmpty()) {
            return Optional.of("no read from " + silent);
        }
        String behind = cluster.nodes().stream()
                .filter(node -> !isOutsider(node) && !isRepaired(node, timeout))
                .map(Node::name)
                .collect(joining(" "));
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of("replicas still differ between the other nodes and " + behind);
    }

    private static boolean isRepaired(Node node, Duration timeout) {
        try (ProtocolClient client = ProtocolClient.of(node, timeout)) {
            return client.ask(new Request.Status()).toString().contains("\nunrepaired=0");
        } catch (Exception e) {
            LOG.debug("{} does not tell how it is", node, e);
            return false;
        }
    }

    /** Whether the node is running and reports that it is not a member. */
    private static boolean isOutsider(Node node) {
        return ReferenceHost.of(node)
                .view()
                .filter(view -> view.role().equals("outsider"))
                .isPresent();
    }

    @Override
    public boolean hasCaughtUp(Node node) {
        return reads(node, PROBE_TIMEOUT);
    }

    private static boolean reads(Node node, Duration timeout) {
        try (ProtocolClient client = ProtocolClient.of(node, timeout)) {
            client.perform(new SetOperation.Read("recovered"));
            return true;
        } catch (Exception e) {
            LOG.debug("{} does not answer a read", node, e);
            return false;
        }
    }
}
