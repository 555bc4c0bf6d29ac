package dev.faultline.systems.leader;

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
import dev.faultline.harness.client.Watches;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.ChangesMembership;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.HasLevels;
import dev.faultline.harness.system.TellsRole;
import dev.faultline.node.leader.SingleLeaderFactory;
import dev.faultline.systems.reference.ReferenceSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The single-leader reference cluster, which uses Raft to elect its leader and replicate its log. */
public final class SingleLeader extends ReferenceSystem
        implements HasLeader,
                HasLevels,
                TellsRole,
                ChangesMembership,
                Registers.Offered,
                Sets.Offered,
                Counters.Offered,
                Queues.Offered,
                Locks.Offered,
                Tasks.Offered,
                Memberships.Offered,
                Transactions.Offered,
                Watches.Offered {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    public SingleLeader() {
        super(SingleLeaderFactory.NAME);
    }

    @Override
    public List<Option> options() {
        List<Option> options = new ArrayList<>(SingleLeaderClusterOptions.all());
        options.add(KeyValueTransactions.option(Isolation.SERIALIZABLE, Isolation.READ_COMMITTED));
        return options;
    }

    @Override
    public boolean deletes() {
        return true;
    }

    @Override
    protected Map<String, String> programOptions(Options options) {
        return SingleLeaderClusterOptions.words(options);
    }

    /** All data is in the log, so the level is the read mode for reads and the replication mode for writes. */
    @Override
    public Optional<String> level(String workload, Options options, boolean reads) {
        return Optional.of(options.get(reads ? "reads" : "replication"));
    }

    @Override
    public String recoveryCriterion() {
        return RecoveryCheck.CRITERION;
    }

    @Override
    public boolean serializesInRealTime(Options options) {
        return readGuarantee(options) == ReadGuarantee.LINEARIZABLE;
    }

    @Override
    public ReadGuarantee readGuarantee(Options options) {
        boolean viaLeader = !Set.of("local", "session").contains(options.get("reads"));
        return viaLeader && options.get("replication").equals("quorum")
                ? ReadGuarantee.LINEARIZABLE
                : ReadGuarantee.MAY_BE_STALE;
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        return new RecoveryCheck(this, cluster, timeout).missing();
    }

    @Override
    public boolean hasCaughtUp(Node node) {
        return RecoveryCheck.reads(node, PROBE_TIMEOUT);
    }
}
