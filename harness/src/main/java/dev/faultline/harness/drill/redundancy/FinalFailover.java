package dev.faultline.harness.drill.redundancy;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.Replicas.Demand;
import dev.faultline.harness.client.capability.ReadsBack;
import dev.faultline.harness.client.capability.SharesData;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.drill.backup.FailureMessages;
import dev.faultline.harness.drill.record.RedundancyRecord;
import dev.faultline.harness.drill.record.RedundancyRecord.Outcome;
import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.drill.record.RelianceRecord;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.kind.membership.MemberReads;
import dev.faultline.harness.fault.kind.membership.RebuildOutcome;
import dev.faultline.harness.load.connection.ClientConnector;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.store.view.NodeServiceNames;
import dev.faultline.harness.support.Durations;
import dev.faultline.harness.support.Progress;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * After the final reads, takes each member away in turn. The others must accept a write and return the acknowledged data. It only
 * records what happened; a rule of the verdict checks the record.
 *
 * <p>A group in which a member was rebuilt has its turns without {@code --final-failover} too. Then the cluster is made to depend on
 * that member.
 */
public final class FinalFailover implements RunParticipant {
    /** The least wait for a cluster that has just served, or that has already missed a failover. It is also the timeout of reads. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(10);

    /** A write that was forwarded to a paused leader hangs until its timeout. */
    private static final Duration WRITE_TIMEOUT_MIN = Duration.ofMillis(500);

    /** How many of the reads show that a member has caught up after its turn. */
    private static final int READS_AFTER_TURN = 5;

    private static final int ALL_READS = Integer.MAX_VALUE;

    private final Parts parts;
    private final Test test;
    private final List<Turn> turns = new ArrayList<>();
    private @Nullable AcknowledgedData data;
    private Duration writeTimeout = SHORT_WAIT;
    private volatile boolean recovered;
    private volatile List<String> rebuilt = List.of();

    /**
     * @param spares the members that take turns
     * @param mayHit whether the test allows these nodes to be hit at the same time
     * @param offset the {@linkplain SharesData range} that the load uses
     * @param data what each workload has written to this cluster; the run adds to it
     */
    public record Parts(
            Test test,
            List<SpareMembers> spares,
            Predicate<Set<String>> mayHit,
            long offset,
            Map<String, AcknowledgedData> data,
            ClientConnector connections,
            RunFolder folder,
            Progress progress,
            BooleanSupplier stopped) {}

    /** What the turns of one cluster need. */
    private record Session(Field field, Topology topology, ProbeWrites writes, Optional<ReplicaReads> replicas) {}

    public FinalFailover(Parts parts) {
        this.parts = parts;
        this.test = parts.test();
    }

    @Override
    public void beforeLoad(Field field) {
        if (isRequested()) {
            RedundancyRecord.STOPPED.write(parts.folder());
        }
        if (test.workload() instanceof ReadsBack readable && demand() != Demand.ANY) {
            data = parts.data()
                    .computeIfAbsent(
                            test.workload().name(),
                            name -> new AcknowledgedData(
                                    readable, test.workload().reads()));
        }
    }

    private boolean isRequested() {
        return test.settings().get(Setting.FINAL_FAILOVER);
    }

    @Override
    public Optional<MemberReads> memberReads() {
        List<String> nodes = InitialNodeNames.of(test.shape().nodes());
        List<String> entry = test.system().topology(nodes).entryAmong(nodes);
        return Optional.ofNullable(data)
                .map(acknowledged -> new ReplicaReads(acknowledged, this::open, Clock.system(), false))
                .map(replicas -> node -> Optional.of(reads(ALL_READS))
                        .filter(reads -> !reads.isEmpty() && entry.contains(node.name()))
                        .map(reads -> replicas.checkOf(node, reads)));
    }

    /** The option of a register has no value for fresh reads, because its checker requires them anyway. */
    private Demand demand() {
        Demand given = Demand.of(test.options());
        boolean fresh = test.workload() instanceof ReadsBack readable
                && readable.overwrites()
                && Demand.of(test.system(), test.options()) == Demand.EVERY;
        return given == Demand.ANY && fresh ? Demand.EVERY : given;
    }

    @Override
    public ClientProcess observe(ClientProcess client) {
        return data == null ? client : data.observe(client, this::asSent, true);
    }

    private Invocation asSent(Invocation call) {
        return test.workload() instanceof SharesData shared ? shared.inRange(call, parts.offset()) : call;
    }

    @Override
    public void beforeFinalReads(boolean isRecovered) {
        recovered = isRecovered;
    }

    /** A cluster that lacks a member after a rebuild has no other to spare. */
    @Override
    public void loadEnded(FaultsRecord faults, long origin) {
        List<String> wiped = faults.faults().stream()
                .filter(fault -> RebuildOutcome.of(fault).isPresent())
                .flatMap(fault -> fault.targets().stream())
                .distinct()
                .toList();
        rebuilt = wiped.stream().anyMatch(node -> RebuildOutcome.hasFailed(faults, node)) ? List.of() : wiped;
    }

    @Override
    public void afterLoad(Field field) {
        if (isStopped() || (!isRequested() && rebuilt.isEmpty())) {
            return;
        }
        int reads = reads(ALL_READS).size();
        Session session = new Session(
                field,
                test.system().topology(field.cluster().names()),
                new ProbeWrites(test, field.clock(), parts.offset()),
                Optional.ofNullable(data)
                        .map(acknowledged ->
                                new ReplicaReads(acknowledged, this::open, field.clock(), demand() != Demand.AGREE)));
        TurnOrder order = new TurnOrder(parts.spares().stream()
                .filter(spare -> isRequested() || !Collections.disjoint(spare.rest(), rebuilt))
                .toList());
        List<RelianceRecord.Member> relied = new ArrayList<>();
        String unfinished = null;
        try (MemberRemover remover = new MemberRemover(test, field, parts.folder())) {
            takeTurns(session, order, remover);
            if (turns.stream().allMatch(turn -> turn.outcome() == Outcome.SERVED)) {
                dependOnRebuilt(session, remover, relied::add);
            }
        } catch (IllegalStateException e) {
            unfinished = FailureMessages.of(e);
        }
        if (!isStopped()) {
            new RedundancyRecord(turns, order.neverLed(turns), reads, unfinished).write(parts.folder());
            if (!rebuilt.isEmpty()) {
                new RelianceRecord(relied).write(parts.folder());
            }
        }
    }

    private void takeTurns(Session session, TurnOrder order, MemberRemover remover) {
        SpareMembers nobody = new SpareMembers(List.of(), List.of());
        Turn latest = serve(session, nobody, ALL_READS, shortWait());
        turns.add(latest);
        if (latest.outcome() != Outcome.SERVED) {
            return;
        }
        writeTimeout = Collections.max(
                List.of(WRITE_TIMEOUT_MIN, session.writes().latency().multipliedBy(4)));
        boolean missed = LoadWaitsRecord.read(parts.folder()).failovers().values().stream()
                .anyMatch(LoadWaitsRecord.Failover::isMissed);
        for (Optional<SpareMembers> next = order.next(turns, latest.leaders());
                next.isPresent() && !isStopped();
                next = order.next(turns, latest.leaders())) {
            SpareMembers spare = next.get();
            // After the first outage, the other turns only show which member is to blame.
            Duration limit = missed ? shortWait() : test.recoveryTime();
            Turn turn = remover.without(spare.away(), latest.leaders(), () -> serve(session, spare, ALL_READS, limit));
            turns.add(turn);
            print(turn, session.topology());
            missed |= turn.outcome() != Outcome.SERVED;
            if (recovered && !remover.awaitRecovery(this::isStopped)) {
                throw new IllegalStateException("the cluster did not recover after " + pause(spare));
            }
            latest = serve(session, nobody, missed ? 0 : READS_AFTER_TURN, test.recoveryTime());
            if (latest.showsLoss()) {
                turns.add(latest);
                return;
            }
            if (latest.outcome() != Outcome.SERVED) {
                throw new IllegalStateException(
                        "the cluster did not serve its data again after " + pause(spare) + ": " + latest.detail());
            }
        }
    }

    private void dependOnRebuilt(Session session, MemberRemover remover, Consumer<RelianceRecord.Member> results) {
        RebuiltMemberTrial.Service service = (members, mustServe) ->
                serve(session, members, ALL_READS, mustServe ? test.recoveryTime() : shortWait());
        for (String member : rebuilt) {
            long began = session.field().clock().nanos();
            ReplicaGroup group = ReplicaChoice.ofRebuilt(test, member, parts.mayHit());
            RelianceRecord.Member result = new RebuiltMemberTrial(group, remover.kills(this::isStopped), service).run();
            results.accept(result);
            boolean served = result.failed() == null && result.unfinished() == null;
            String text = (served ? "the cluster served" : "THE CLUSTER DID NOT SERVE") + " while it depended on "
                    + new NodeServiceNames(session.topology()).of(List.of(member));
            parts.progress().step("rebuilt", text, (session.field().clock().nanos() - began) / 1_000_000);
            if (!served || isStopped()) {
                return;
            }
        }
    }

    private static String pause(SpareMembers spare) {
        return "the pause of " + String.join(" ", spare.away());
    }

    private Duration shortWait() {
        long longest = turns.stream()
                .filter(turn -> turn.outcome() == Outcome.SERVED)
                .mapToLong(Turn::nanos)
                .reduce(0, Math::max);
        Duration wanted = Collections.max(List.of(
                SHORT_WAIT,
                Duration.ofNanos(3 * longest),
                test.system().usualFaultHold().orElse(SHORT_WAIT)));
        return Collections.min(List.of(wanted, test.recoveryTime()));
    }

    /** At most this many reads, of the newest keys. */
    private List<Operation> reads(int count) {
        List<Operation> all = data == null ? List.of() : data.reads();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /**
     * The write comes first, so that the reads meet the new leader. With all members, the next pause follows it at once, so a system
     * that replicates in the background may lose it.
     */
    private Turn serve(Session session, SpareMembers spare, int reads, Duration limit) {
        Field field = session.field();
        List<Node> entry = session.topology().entryAmong(field.cluster().names()).stream()
                .filter(node -> !spare.away().contains(node))
                .map(field.cluster()::node)
                .toList();
        long began = field.clock().nanos();
        ProbeWrites.Connector clients = (node, thread, timeout) -> {
            ClientProcess client = parts.connections().open(node, thread, timeout);
            return data == null
                    ? client
                    : data.observe(client, call -> call, !spare.away().isEmpty());
        };
        Optional<String> refusal = session.writes().await(entry, clients, writeTimeout, limit, this::isStopped);
        long written = field.clock().nanos() - began;
        if (refusal.isPresent()) {
            return new Turn(spare.away(), spare.rest(), List.of(), Outcome.NO_WRITE, limit.toNanos(), refusal.get());
        }
        ReplicaReads.Result read = session.replicas()
                .filter(any -> reads > 0)
                .map(replicas -> replicas.await(entry, reads(reads), limit, this::isStopped))
                .orElse(new ReplicaReads.Result(Outcome.SERVED, ""));
        long nanos = read.outcome() == Outcome.SERVED ? written : limit.toNanos();
        return new Turn(
                spare.away(), spare.rest(), field.leaders(session.topology()), read.outcome(), nanos, read.detail());
    }

    private ClientProcess open(Node node) throws Exception {
        return parts.connections().open(node, 0, Collections.max(List.of(SHORT_WAIT, test.opTimeout())));
    }

    private void print(Turn turn, Topology topology) {
        NodeServiceNames names = new NodeServiceNames(topology);
        String result = turn.outcome() == Outcome.SERVED
                ? "the others served after " + Durations.withUnit(turn.nanos(), 1)
                        + (turn.leaders().isEmpty() ? "" : ", led by " + names.of(turn.leaders()))
                : "THE OTHERS DID NOT SERVE THE DATA";
        parts.progress().step("failover", "without " + names.of(turn.away()) + ", " + result, turn.nanos() / 1_000_000);
    }

    private boolean isStopped() {
        return parts.stopped().getAsBoolean();
    }
}
