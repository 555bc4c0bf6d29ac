package dev.faultline.harness.verdict;

import static dev.faultline.harness.run.Recorded.nanos;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.UnreadableData;
import dev.faultline.harness.drill.backup.BackupRecord;
import dev.faultline.harness.drill.record.AlertPoll;
import dev.faultline.harness.fault.record.FailedStarts;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.inject.KnownFaults;
import dev.faultline.harness.metrics.record.AlertFigures;
import dev.faultline.harness.metrics.record.PrometheusRecord;
import dev.faultline.harness.relay.record.RelayCoverageRecord;
import dev.faultline.harness.relay.record.RelayCoverageRecord.Unrelayed;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.search.record.ImagesSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.LiveRecord;
import dev.faultline.harness.store.NodeEvent;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.ScalingFigures;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.load.LoadBurst;
import dev.faultline.harness.store.load.LoadWaitsRecord.Attempts;
import dev.faultline.harness.store.load.LoadWaitsRecord.Unhealthy;
import dev.faultline.harness.store.load.LoadWaitsRecord.Wait;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.verdict.record.RunInventory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One flaw in an otherwise sound run is enough to prevent VALID. Each row gives the verdict and all its causes. */
class SingleFlawTest {
    private static final String VALID = "valid";
    private static final String NO_PROGRESS = "unknown no-progress";
    private static final String OUTAGE = "unknown outage-after-faults";
    private static final String UNREAD = "unknown no-final-read";
    private static final String MISSED = "invalid objective-missed";
    private static final String UNDECIDED = "unknown objective-undecided";

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource({"data", "relay", "finalReads", "faults", "failovers", "afterFaults", "drills", "objectives"})
    void the_run_gets_its_verdict(String name, String expected, Consumer<EditedRun> edit, @TempDir Path directory)
            throws IOException {
        EditedRun run = new EditedRun();
        edit.accept(run);

        run.assertVerdict(directory, expected);
    }

    @Test
    void only_a_linearizable_history_proves_that_no_register_write_was_lost() {
        TestRecord test = Recorded.test("partition").withObjectives(List.of("lost-writes<1"));
        RecordedRun run = new RecordedRun(test, Recorded.healthy().history(), Recorded.faults(Recorded.proved()));

        assertThat(run.apply(VerdictResults::of).judgement().verdict())
                .isInstanceOfSatisfying(
                        Unknown.class, unknown -> assertThat(unknown.cause()).contains("lost-writes"));
    }

    @Test
    void alerts_are_checked_against_the_bursts_of_the_load(@TempDir Path directory) throws IOException {
        PrometheusRecord prometheus = new PrometheusRecord("", null, 0, List.of(), List.of(), List.of());
        new EditedRun()
                .test("rateShape", "3:8s,9:2s,3")
                .file(folder -> Json.write(PrometheusRecord.in(folder), prometheus))
                .lines(AlertPoll::in, new AlertPoll(0, 0, null, List.of(), List.of(), List.of()))
                .verdict(directory);

        assertThat(AlertFigures.read(new RunFolder(directory)).orElseThrow().bursts())
                .map(LoadBurst::began)
                .containsExactly(nanos(8100));
    }

    @Test
    void the_ramp_of_an_extended_load_ends_at_the_requested_time_limit(@TempDir Path directory) throws IOException {
        StoredRun run = new EditedRun()
                .test("rateShape", "1..4")
                .load("extendedTo", nanos(30_000))
                .store(directory);

        assertThat(run.offer().pacing().stages().get(0).length()).hasSeconds(20);
    }

    private static Arguments row(String name, String expected, Consumer<EditedRun> edit) {
        return Arguments.of(name, expected, edit);
    }

    static Stream<Arguments> data() {
        FailedStarts failed =
                FailedStarts.of(List.of(new FailedStarts.Failure("n3", "F1", "it exited", List.of(), null, false)));
        LiveRecord stopped = new LiveRecord(1, 1, "a stale read", 1L, 1L, 1, List.of());
        return Stream.of(
                row("no flaw", VALID, run -> {}),
                row(
                        "a kind that always fails",
                        "unknown never-succeeded",
                        run -> run.history.failed(1, 500, 510, "remove", 1L)),
                row("a kind that is never sent", "unknown never-sent", run -> run.expects("remove")),
                row(
                        "a corrupt value",
                        "invalid corrupt-value",
                        run -> run.history.unknown(1, 500, 510, "read", null, UnreadableData.SAID + "0xff")),
                row("a panic", "invalid fatal-log", run -> run.log("panic: bad page")),
                row("empty logs", "unknown no-log", run -> run.log("")),
                row("a sound upgrade", VALID, EditedRun::upgrade),
                row(
                        "an upgrade whose job fails",
                        "invalid upgrade-failed",
                        run -> run.upgrade(new UpgradeCourse.Failure(UpgradeCourse.Stage.JOB, "it exited with 1"))),
                row(
                        "an upgrade before any data",
                        "unknown upgrade-undecided",
                        run -> run.upgrade().down(0, 3000)),
                row("a failed start", "invalid cannot-start", run -> run.file(failed::write)),
                row(
                        "an unreadable reply",
                        "unknown unread-replies",
                        run -> run.history.unknown(1, 500, 510, "read", null, TakesOperations.UNREAD_REPLY)),
                row(
                        "a violation that only the live check saw",
                        "unknown live-check-unconfirmed",
                        run -> run.file(folder -> Json.write(folder.live(), stopped))));
    }

    static Stream<Arguments> relay() {
        Function<RelayCoverageRecord.Kind, RelayCoverageRecord> onePacket = kind ->
                new RelayCoverageRecord(List.of(new Unrelayed(kind, "api", "db", 1)), null, List.of(), List.of());
        RelayCoverageRecord outside = onePacket.apply(RelayCoverageRecord.Kind.LEAVES_STACK);
        RelayCoverageRecord bypassed = onePacket.apply(RelayCoverageRecord.Kind.BYPASSED);
        RelayCoverageRecord uncounted = new RelayCoverageRecord(List.of(), "n1: no answer", List.of(), List.of());
        RelayCoverageRecord skipped = new RelayCoverageRecord(List.of(), null, List.of("api/db"), List.of());
        return Stream.of(
                row("a call that leaves the stack", VALID, run -> run.file(outside::write)),
                row("a packet that bypassed the relay", "unknown relay-bypassed", run -> run.file(bypassed::write)),
                row("packets that were not counted", "unknown relay-bypassed", run -> run.file(uncounted::write)),
                row("undecoded idle messages", "unknown calls-undecoded", run -> run.file(skipped::write)));
    }

    static Stream<Arguments> finalReads() {
        return Stream.of(
                row("late writes", VALID, run -> run.lacks(5).read(0, 25_000, 0)),
                row(
                        "writes that still arrive",
                        "unknown may-be-stale",
                        run -> run.lacks(5).read(0, 25_000, 2)),
                row("lost writes", "invalid violation", run -> run.lacks(5).read(0, 25_000, 5)),
                row(
                        "a key that no node can read",
                        UNREAD,
                        run -> run.read(0, 21_910, 0).history.failed(1, 22_000, 22_010, "read", "key")),
                row("a replica that may lag", VALID, run -> run.read(1, 21_000, 1)),
                row(
                        "replicas that differ",
                        "unknown may-be-stale",
                        run -> run.finalReads("agree").read(1, 21_000, 1)),
                row(
                        "replicas that stay different",
                        "invalid replicas-differ",
                        run -> run.finalReads("linearizable").read(0, 31_000, 0).read(1, 31_000, 1)),
                row(
                        "replicas that must converge",
                        UNDECIDED,
                        run -> run.objective("convergence<9s").read(1, 21_000, 1)),
                row(
                        "a replica that served only the load",
                        UNREAD,
                        run -> silent(run).ok(1, 10, 20, "read", null, List.of())),
                row(
                        "a timeout and a refusal in one round",
                        UNREAD,
                        run -> silent(run).failed(4, 22_500, 22_510, "read", null)),
                row("a refusal in a later round", VALID, run -> silent(run).failed(4, 23_000, 23_010, "read", null)));
    }

    private static Recorded silent(EditedRun run) {
        return run.finalReads("agree").history.unknown(1, 21_000, 22_000, "read", null);
    }

    static Stream<Arguments> faults() {
        String idle = "unknown fault-without-load";
        List<Unhealthy> unhealthy = List.of(new Unhealthy("add", null, new Attempts(5, 10), "refused", false));
        return Stream.of(
                row("an unhealthy start", "unknown unhealthy-start", run -> run.load("unhealthy", unhealthy)),
                row(
                        "a lost file",
                        "unknown incomplete-run no-log",
                        run -> run.file(
                                folder -> SafeFiles.write(folder.logs("n2").resolve("db.log"), ""))),
                row(
                        "a check without a result",
                        "unknown check-unanswered",
                        run -> run.file(
                                new RunInventory(List.of("paid"), List.of(), false, Map.of())::writeWithFilesOf)),
                row(
                        "a load without a result",
                        "unknown load-failed",
                        run -> run.file(
                                new RunInventory(List.of(), List.of("shoppers"), false, Map.of())::writeWithFilesOf)),
                row(
                        "a backup without a result",
                        "unknown backup-undecided",
                        run -> run.file(new RunInventory(List.of(), List.of(), true, Map.of())::writeWithFilesOf)),
                row("a missing fault", "unknown fault-missing", run -> run.load("missingFaults", List.of("pause"))),
                row(
                        "no final restart",
                        OUTAGE,
                        run -> run.load("missingFaults", List.of("the final restart of n1"))
                                .load("missingRestarts", List.of("the final restart of n1"))),
                row(
                        "a gap that begins when the load ends",
                        idle,
                        run -> run.test("safetyOnly", true)
                                .faults(new KnownFaults()
                                        .add("kill", "n3", 19_000, 20_000)
                                        .add("kill", "n3", 20_100, 20_200))),
                row("a fault after the load", idle, run -> run.fault("kill", 20_000, 20_500)),
                row(
                        "a fault that only final reads meet",
                        idle,
                        run -> run.fault("kill", 20_500, 22_000).read(0, 20_900, 0)),
                row("an outage in a brief fault", VALID, run -> outageInSecondFault(run, 999)),
                row("an outage in a fault of 1 s", NO_PROGRESS, run -> outageInSecondFault(run, 1000)));
    }

    private static EditedRun outageInSecondFault(EditedRun run, long millis) {
        KnownFaults kills = new KnownFaults().add("kill", "n3", 1000, 1500).add("kill", "n3", 3000, 3000 + millis);
        return run.faults(kills).test("opTimeoutSeconds", 5).down(3000, 4000);
    }

    static Stream<Arguments> failovers() {
        return Stream.of(
                row("an overlap right after an awaited failover", NO_PROGRESS, run -> outageBetween(run, "F1")),
                row("an overlap right before an awaited failover", NO_PROGRESS, run -> outageBetween(run, "F4")),
                row("a quorum that only reads", NO_PROGRESS, run -> run.load("failovers", Map.of("F1", "ONLY_READS"))),
                row("an overlap with an awaited failover", VALID, run -> outageInOverlap(run, "F3", false)),
                row("an overlap that was only postponed", NO_PROGRESS, run -> outageInOverlap(run, "F3", true)),
                row("an overlap after an awaited failover", NO_PROGRESS, run -> outageInOverlap(run, "F1", false)),
                row("an overlap before an awaited failover", NO_PROGRESS, run -> outageInOverlap(run, "F4", false)));
    }

    private static EditedRun waits(EditedRun run, String fault, boolean before, long from, long to) {
        return run.load("waits", List.of(new Wait(fault, before, nanos(from), nanos(to))));
    }

    /** Nothing succeeds from the end of F1 to the start of F4. */
    private static void outageBetween(EditedRun run, String awaited) {
        run.faults(new KnownFaults()
                .add("kill", "n3", 1000, 4999)
                .add("slow", "n2", 3000, 8000)
                .add("kill", "n3", 5000, 10_000)
                .add("slow", "n2", 8001, 9500));
        waits(run, awaited, false, 0, 1)
                .load("failovers", Map.of(awaited, "SEEN"))
                .down(5000, 8000);
    }

    /** Nothing succeeds while F2 and F3 overlap. */
    private static void outageInOverlap(EditedRun run, String awaited, boolean before) {
        run.faults(new KnownFaults()
                .add("kill", "n3", 1000, 2000)
                .add("slow", "n2", 3000, 8000)
                .add("kill", "n3", 5000, 10_000)
                .add("kill", "n3", 12_000, 13_000));
        waits(run, awaited, before, 0, 1)
                .load("failovers", Map.of(awaited, "SEEN"))
                .down(5000, 8000);
    }

    static Stream<Arguments> afterFaults() {
        return Stream.of(
                row("no closing load and adds only among the final operations", OUTAGE, run -> {
                    run.down(6000, 20_000).read(0, 25_000, 0);
                    LongStream.range(22_000, 22_030).forEach(at -> run.history.ok(0, at, at, "add", 100L, 100L));
                }),
                row("no closing load", VALID, run -> run.down(6000, 12_000)),
                row("no closing load and no adds", OUTAGE, run -> run.down(10_000, 20_000)),
                row("no closing load and few adds", OUTAGE, run -> run.fails(at -> at > 6000 && at % 2500 != 100)));
    }

    static Stream<Arguments> drills() {
        var exit = new ImagesSeen.Failure(
                "restart", "no service", "it exits", "dropped: all", 0, List.of(), List.of(), null, null, false);
        BackupRecord rejected = BackupRecord.STOPPED.withRejection("bad checksum");
        return Stream.of(
                row("an unfinished restore", "unknown backup-undecided", run -> run.file(BackupRecord.STOPPED::write)),
                row("a rejected backup", "invalid bad-backup", run -> run.file(rejected::write)),
                row("crash images that pass", VALID, run -> crashImages(run, 9, List.of(), List.of())),
                row(
                        "no record of call points",
                        "unknown calls-untried",
                        run -> run.test("settings", Map.of("--trap", List.of("every-call")))),
                row("no record of crash images", "unknown images-undecided", SingleFlawTest::crashImages),
                row("no crash image", "unknown images-undecided", run -> crashImages(run, 0, List.of(), List.of())),
                row(
                        "a slow start on a crash image",
                        "unknown images-undecided",
                        run -> crashImages(run, 9, List.of(), List.of("not ready"))),
                row(
                        "a crash image that fails",
                        "invalid bad-crash-image",
                        run -> crashImages(run, 9, List.of(exit), List.of())),
                row("goodput that returns", VALID, SingleFlawTest::openLoop),
                row(
                        "goodput that stays low",
                        "invalid stayed-overloaded",
                        run -> openLoop(run).down(6000, 20_000)));
    }

    private static EditedRun crashImages(EditedRun run) {
        return run.test("settings", Map.of("--crash-images", List.of("9s")));
    }

    private static EditedRun crashImages(
            EditedRun run, int checked, List<ImagesSeen.Failure> failures, List<String> doubts) {
        return crashImages(run)
                .file(SearchRecord.of(
                        new ImagesSeen(checked, 0, 90, 9000, List.of(), failures, doubts),
                        List.of(),
                        List.of(),
                        SearchRecord.Ending.LIMIT)::write);
    }

    private static EditedRun openLoop(EditedRun run) {
        return run.test("openLoop", true).lines(RunFolder::dropped);
    }

    static Stream<Arguments> objectives() {
        Function<EditedRun, EditedRun> outage =
                run -> run.objective("success-rate>=85%").down(3000, 5000);
        Function<EditedRun, EditedRun> probe = run -> run.probe().objective("outage<5s");
        String unreached = "unknown group-not-reached";
        return Stream.of(
                row(
                        "a tolerated outage",
                        VALID,
                        run -> run.objective("success-rate>=85%").down(3000, 5000)),
                row(
                        "an outage that a wait dilutes",
                        MISSED,
                        run -> waits(outage.apply(run), "F1", false, 8000, 20_000)),
                row(
                        "two probes without the database",
                        VALID,
                        run -> probe.apply(run).fault("pause", 3100, 3500)),
                row(
                        "three probes without the database",
                        unreached,
                        run -> probe.apply(run).fault("pause", 3100, 3700)),
                row(
                        "probes without the database in a later fault",
                        unreached,
                        run -> probe.apply(run)
                                .faults(new KnownFaults()
                                        .add("kill", "n3", 1000, 1200)
                                        .add("kill", "n3", 3000, 6000))),
                row(
                        "probes without the database while another node restarts",
                        unreached,
                        run -> probe.apply(run)
                                .faults(new KnownFaults()
                                        .add("kill", "n2", 1000, 3200)
                                        .add("kill", "n3", 3000, 6000))),
                row("probes over a slow link", VALID, run -> probe.apply(run).fault("slow", 3000, 6000)),
                row(
                        "one node that recovers slowly",
                        MISSED,
                        run -> run.objective("recovery<4s")
                                .history
                                .ok(1, 10, 20, "read", null, List.of())
                                .failed(1, 7000, 7010, "read", null)
                                .failed(1, 14_000, 14_010, "read", null)
                                .ok(1, 15_000, 15_010, "add", 100L, 100L)),
                row(
                        "no event of the nodes themselves",
                        UNDECIDED,
                        run -> run.objective("false-suspicions<1")
                                .lines(RunFolder::events, event(0, NodeEvent.KUBERNETES + "Pulled", 0))),
                row("a quick autoscaler", VALID, run -> scales(run, "kill")),
                row("a pod that a fault added", UNDECIDED, run -> scales(run, "pod-scale")));
    }

    /** The rate rises at 3.1 s, and a second pod is ready one second later. */
    private static void scales(EditedRun run, String fault) {
        run.fault(fault, 3000, 6000).objective("scale-out<1050ms").test("rateShape", "3:3s,4");
        run.lines(
                RunFolder::events,
                event(0, ScalingFigures.READY, 1),
                event(4000, ScalingFigures.WANTED, 2),
                event(4100, ScalingFigures.READY, 2));
    }

    private static Map<String, Object> event(long at, String kind, long count) {
        return Map.of("time", nanos(at), "node", "web", "kind", kind, "term", count);
    }
}
