package dev.faultline.harness.drill.redundancy;

import dev.faultline.harness.drill.backup.FailureMessages;
import dev.faultline.harness.drill.record.RedundancyRecord.Outcome;
import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.drill.record.RelianceRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Carries out the steps of a {@link ReplicaReliance} for a rebuilt member, after the load. Not thread-safe. */
final class RebuiltMemberTrial implements ReplicaReliance.Members {
    private final ReplicaGroup group;
    private final Kills kills;
    private final Service service;
    private final Set<String> away = new TreeSet<>();
    private List<String> leaders = List.of();
    private boolean lostQuorum;
    private boolean wasSource;
    private @Nullable Turn failed;

    /** The faults of the steps. Each method throws {@link IllegalStateException} if something unplanned happens. */
    interface Kills {
        void kill(String node);

        void restart(String node);

        void awaitRecovery();
    }

    /** The clients of the steps. */
    interface Service {
        /**
         * Writes, and reads the acknowledged data on the members that are not away.
         *
         * @param mustServe false for a short wait
         */
        Turn serve(SpareMembers members, boolean mustServe);
    }

    /** Ends the steps after one that has failed. */
    private static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    RebuiltMemberTrial(ReplicaGroup group, Kills kills, Service service) {
        this.group = group;
        this.kills = kills;
        this.service = service;
    }

    RelianceRecord.Member run() {
        String unfinished = null;
        try {
            new ReplicaReliance(group, this).dependOnReplica(group.mostHit());
        } catch (Failed | IllegalStateException e) {
            unfinished = failed == null ? FailureMessages.of(e) : null;
        }
        try {
            bringBack(away());
        } catch (IllegalStateException e) {
            unfinished = unfinished == null ? FailureMessages.of(e) : unfinished;
        }
        return new RelianceRecord.Member(group.replica(), wasSource, failed, unfinished);
    }

    @Override
    public Optional<String> leader() {
        return leaders.stream()
                .filter(node -> group.members().contains(node) && !away.contains(node))
                .findFirst();
    }

    @Override
    public Set<String> away() {
        return new TreeSet<>(away);
    }

    @Override
    public void kill(List<String> nodes) {
        for (String node : nodes) {
            kills.kill(node);
            away.add(node);
        }
        lostQuorum |= away.size() > group.spares();
    }

    @Override
    public void bringBack(Collection<String> nodes) {
        for (String node : nodes) {
            away.remove(node);
            kills.restart(node);
        }
    }

    /** The reads that follow it let a system that replicates in the background pass it on before the next kill. */
    @Override
    public void write() {
        read();
    }

    /** Some systems need all members again once they have lost their quorum, so only wrong data counts until then. */
    @Override
    public void read() {
        List<String> rest =
                group.members().stream().filter(node -> !away.contains(node)).toList();
        Turn turn = service.serve(new SpareMembers(List.copyOf(away), rest), !lostQuorum);
        leaders = turn.leaders();
        if (turn.outcome() == Outcome.SERVED) {
            wasSource |= lostQuorum;
        } else if (turn.showsLoss() || !lostQuorum) {
            failed = turn;
            throw new Failed();
        }
    }

    @Override
    public void expectService() {
        lostQuorum = false;
    }

    @Override
    public void settle() {
        bringBack(away());
        lostQuorum = false;
        kills.awaitRecovery();
        read();
    }
}
