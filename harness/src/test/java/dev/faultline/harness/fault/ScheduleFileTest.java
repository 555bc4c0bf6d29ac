package dev.faultline.harness.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.kind.clock.Skew;
import dev.faultline.harness.fault.kind.clock.SkewClock;
import dev.faultline.harness.fault.kind.combined.KillInCut;
import dev.faultline.harness.fault.kind.disk.BreakDisk;
import dev.faultline.harness.fault.kind.membership.AddMember;
import dev.faultline.harness.fault.kind.membership.MemberRebuild;
import dev.faultline.harness.fault.kind.membership.RemoveMember;
import dev.faultline.harness.fault.kind.membership.ReplaceMember;
import dev.faultline.harness.fault.kind.network.Cut;
import dev.faultline.harness.fault.kind.network.HalfOpen;
import dev.faultline.harness.fault.kind.network.Jitter;
import dev.faultline.harness.fault.kind.network.Loss;
import dev.faultline.harness.fault.kind.network.Narrow;
import dev.faultline.harness.fault.kind.network.PortCut;
import dev.faultline.harness.fault.kind.network.Reset;
import dev.faultline.harness.fault.kind.network.Slice;
import dev.faultline.harness.fault.kind.network.SlowClients;
import dev.faultline.harness.fault.kind.network.SlowLinks;
import dev.faultline.harness.fault.kind.process.CpuPressure;
import dev.faultline.harness.fault.kind.process.Kill;
import dev.faultline.harness.fault.kind.process.MemoryPressure;
import dev.faultline.harness.fault.kind.process.Pause;
import dev.faultline.harness.fault.kind.process.Roll;
import dev.faultline.harness.fault.kind.process.SlowStart;
import dev.faultline.harness.fault.kind.process.Terminate;
import dev.faultline.harness.fault.kind.version.Upgrade;
import dev.faultline.harness.fault.trap.Trap;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.net.Links;
import dev.faultline.harness.system.PaperSystem;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleFileTest {
    private static final List<String> THREE = List.of("n1", "n2", "n3");
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration LATENCY = Duration.ofMillis(300);
    private static final Duration JITTER = Duration.ofMillis(20);

    private static final SortedSet<Link> NO_LINKS = Collections.emptySortedSet();

    private static final List<Form> FORMS =
            Faults.WITH_COMBINED.stream().flatMap(kind -> kind.forms().stream()).toList();

    @TempDir
    Path folder;

    private static SortedSet<String> nodes(String... names) {
        return new TreeSet<>(List.of(names));
    }

    /** One of each record at least. */
    static List<Fault> everyFault() {
        return List.of(
                new Cut(
                        "one",
                        nodes("n2"),
                        Links.between(List.of("n2"), List.of("n1", "n3")),
                        List.of(List.of("n2"), List.of("n1", "n3"))),
                new Cut(
                        "one-way",
                        nodes("n2"),
                        Links.oneWay(List.of("n1", "n3"), List.of("n2")),
                        List.of(List.of("n1", "n3"), List.of("n2"))),
                new SlowLinks(nodes("n1"), Links.oneWay("n3", "n1"), LATENCY, JITTER),
                new SlowClients(nodes("n1", "n3"), LATENCY, JITTER),
                new Kill(nodes("n1", "n2", "n3")),
                new Pause(nodes("n3")),
                Faults.named("partition").draw("client", nodes("n1"), THREE, new Seed(1).dice()),
                new PortCut(new Cut("ring", nodes("n1"), Links.oneWay("n1", "n2"), List.of()), 2888),
                new Cut("ring", nodes("n1"), Links.oneWay("n1", "n2"), List.of()),
                new Loss("link", nodes("n2"), Links.oneWay("n1", "n2"), 0.3),
                new Jitter(nodes("n1"), Links.oneWay("n3", "n1"), 400),
                new Jitter(nodes("n2"), NO_LINKS, 2),
                new Narrow(nodes("n1"), Links.oneWay("n3", "n1"), 16),
                new Narrow(nodes("n1", "n3"), NO_LINKS, 1000),
                new Slice(nodes("n1"), Links.oneWay("n3", "n1"), 64, 1_000),
                new Slice(nodes("n2"), NO_LINKS, 8, 20_000),
                new Reset(nodes("n1"), Links.oneWay("n3", "n1")),
                new Reset(nodes("n1", "n2"), NO_LINKS),
                new HalfOpen(nodes("n1"), Links.oneWay("n1", "n3")),
                new HalfOpen(nodes("n2"), NO_LINKS),
                Faults.named("connection").draw("dead", nodes("n1"), THREE, new Seed(1).dice()),
                Faults.named("connection").draw("dead-client", nodes("n1"), THREE, new Seed(1).dice()),
                Faults.named("connection").draw("lost-reply", nodes("n1"), THREE, new Seed(1).dice()),
                Faults.named("connection").draw("lost-reply-client", nodes("n1"), THREE, new Seed(1).dice()),
                new SkewClock(nodes("n1", "n2"), new Skew.Bump(Duration.ofMillis(-100))),
                new SkewClock(nodes("n1"), new Skew.Drift(-20_000)),
                new SkewClock(nodes("n3"), new Skew.Freeze()),
                new SkewClock(nodes("n3"), new Skew.Strobe(Duration.ofMillis(-200), Duration.ofMillis(100))),
                new Terminate(nodes("n1")),
                new Roll(nodes("n1", "n2", "n3")),
                new SlowStart(nodes("n2"), 5),
                new CpuPressure(nodes("n1", "n3"), 10),
                new MemoryPressure(nodes("n2"), 8),
                new BreakDisk(nodes("n1", "n2"), "torn", 0, 42),
                new BreakDisk(nodes("n3"), "flip", 0, 5),
                new BreakDisk(nodes("n3"), "truncate", 0, 5, "*.wal"),
                new BreakDisk(nodes("n1"), "slow", 40, 7),
                new RemoveMember(nodes("n3")),
                new AddMember(),
                new ReplaceMember(nodes("n1")),
                new Upgrade(nodes("n1", "n2", "n3"), false),
                new KillInCut(
                        "others",
                        nodes("n1", "n3"),
                        Links.between(List.of("n2"), List.of("n1", "n3")),
                        List.of(List.of("n2"), List.of("n1", "n3")),
                        Duration.ofSeconds(3),
                        Duration.ZERO));
    }

    private List<Scheduled> read(String text) {
        return read(text, new StagedCluster(3).system);
    }

    private List<Scheduled> read(String text, SystemUnderTest system) {
        Path file = folder.resolve("written.json");
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return ScheduleFile.read(file, Faults.WITH_COMBINED, THREE, system, MINUTE);
    }

    private List<Scheduled> throughAFile(List<Scheduled> faults, List<String> nodes, Duration limit) {
        Path file = folder.resolve("schedule.json");
        ScheduleFile.write(file, faults);
        return ScheduleFile.read(file, Faults.WITH_COMBINED, nodes, new StagedCluster(3).system, limit);
    }

    private static String complaint(Throwable e) {
        return String.valueOf(e.getMessage()).replaceAll("^.*/", "");
    }

    @ParameterizedTest
    @MethodSource("everyFault")
    void what_is_written_is_read_again(Fault fault) {
        List<Scheduled> schedule =
                List.of(new Scheduled(1, fault, Duration.ofMillis(4_358), Duration.ofMillis(10_002)));
        assertThat(throughAFile(schedule, THREE, MINUTE)).isEqualTo(schedule);
    }

    @Test
    void every_kind_of_fault_can_be_written() {
        assertThat(everyFault())
                .extracting(fault -> fault.getClass().getSimpleName())
                // A trap needs a trigger, so TrapScheduleTest writes it.
                .containsAll(FORMS.stream()
                        .filter(form -> !form.equals(Trap.FORM))
                        .map(Form::name)
                        .toList());
        assertThat(FORMS).extracting(Form::name).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 7})
    void whatever_a_plan_draws_can_be_scheduled(int size) {
        List<String> names = new StagedCluster(size).names();
        List<Scheduled> schedule = new ArrayList<>();
        for (int seed = 0; seed < 20; seed++) {
            FaultPlan plan = FaultPlan.mix(
                    Faults.WITH_COMBINED.stream()
                            .filter(kind -> size >= kind.nodesMin())
                            .toList(),
                    List.of(Target.values()),
                    Duration.ZERO,
                    Duration.ofMinutes(3),
                    new Seed(seed));
            for (PlanEntry entry : plan.faults()) {
                Duration at = Duration.ofSeconds(20L * schedule.size());
                schedule.add(new Scheduled(schedule.size() + 1, entry.resolve(names, names.get(0)), at, entry.hold()));
            }
        }
        assertThat(throughAFile(schedule, names, Duration.ofDays(1))).isEqualTo(schedule);
    }

    private static String twoFaults(int version, String secondNode, int secondAt) {
        return """
            {"version": %d, "faults": [
              {"kind": "kill", "targets": ["n1"], "atMillis": 1000, "holdMillis": 4000},
              {"kind": "pause", "targets": ["%s"], "atMillis": %d, "holdMillis": 1000}]}
            """.formatted(version, secondNode, secondAt);
    }

    @Test
    void a_version_1_file_means_the_same_as_version_2_and_only_an_overlap_is_written_as_2() throws IOException {
        List<Scheduled> apart = read(twoFaults(1, "n1", 5000));
        assertThat(read(twoFaults(2, "n1", 5000))).isEqualTo(apart);
        List<Scheduled> overlapping = read(twoFaults(2, "n2", 4999));

        Path file = folder.resolve("again.json");
        ScheduleFile.write(file, apart);
        assertThat(file).content().containsPattern("\"version\" ?: 1");
        ScheduleFile.write(file, overlapping);
        assertThat(file).content().containsPattern("\"version\" ?: 2");
        assertThat(read(Files.readString(file))).isEqualTo(overlapping);
    }

    @Test
    void overlapping_entries_are_rejected_by_line_if_they_conflict_or_are_out_of_order() {
        assertThatThrownBy(() -> read(twoFaults(2, "n1", 4999)))
                .hasMessageEndingWith(":3: faults[1].atMillis: cannot overlap fault 1 (kill n1), which lasts until"
                        + " 5000: both need the process on n1");
        assertThatThrownBy(() -> read(twoFaults(2, "n2", 999)))
                .hasMessageEndingWith(
                        ":3: faults[1].atMillis: must be 1000 or more, when the previous fault starts, not 999");
    }

    @Test
    void an_overlap_in_a_file_without_a_version_is_rejected_with_the_version_that_allows_it() {
        assertThatThrownBy(() -> read("""
            {"faults": [
              {"kind": "partition", "shape": "one", "targets": ["n1"], "sides": [["n1"], ["n2", "n3"]],
               "atMillis": 0, "holdMillis": 9000},
              {"kind": "kill", "targets": ["n2"], "atMillis": 3000, "holdMillis": 1000}]}
            """))
                .hasMessageEndingWith("(to let faults overlap, set \"version\": 2), not 3000");
    }

    @Test
    void roles_and_triggers_are_written_as_they_were_read() {
        List<Scheduled> faults = read("""
            {"faults": [
              {"kind": "kill", "targets": ["n2"], "atMillis": 0, "holdMillis": 1000},
              {"kind": "loss", "shape": "link", "targets": ["F1"], "links": ["others->F1"], "percent": 5,
               "on": {"fault": "F1"}, "delayMillis": 20, "times": 3, "holdMillis": 500}]}
            """);
        Scheduled again = throughAFile(faults, THREE, MINUTE).get(1);
        assertThat(again.trigger()).contains(new Trigger(new Trigger.FaultStart(1), Duration.ofMillis(20), 3));
        assertThat(again.resolve(new NodeRoles(THREE, null, null, Map.of(1, List.of("n3")), Set.of())))
                .isEqualTo(new Loss("link", nodes("n3"), Links.oneWay(List.of("n1", "n2"), List.of("n3")), 0.05));
    }

    @Test
    void no_faults_are_a_schedule_too() {
        assertThat(throughAFile(List.of(), THREE, MINUTE)).isEmpty();
    }

    @Test
    void a_person_may_leave_out_what_follows_from_the_rest() {
        List<Scheduled> faults = read("""
            {"$schema": "schedule.schema.json", "version": 1, "faults": [
              {"kind": "kill", "targets": ["n2"], "atMillis": 0, "holdMillis": 1000},
              {"kind": "partition", "shape": "one", "targets": ["n2"], "sides": [["n2"], ["n1", "n3"]],
               "atMillis": 1000, "holdMillis": 10000},
              {"kind": "partition", "shape": "one-way", "targets": ["n2"], "sides": [["n1", "n3"], ["n2"]],
               "atMillis": 11000, "holdMillis": 10000}]}
            """);
        assertThat(faults)
                .extracting(Scheduled::fault)
                .containsExactly(
                        new Kill(nodes("n2")), everyFault().get(0), everyFault().get(1));
        assertThat(faults).extracting(Scheduled::number).containsExactly(1, 2, 3);
    }

    @Test
    void a_partition_is_not_described_as_a_bridge_or_a_ring_if_its_sides_make_none() throws IOException {
        List<Scheduled> faults = read("""
            {"version": 1, "faults": [
              {"kind": "partition", "shape": "bridge", "targets": ["n2"], "sides": [["n1"], ["n2"], ["n3"]],
               "atMillis": 0, "holdMillis": 1000},
              {"kind": "partition", "shape": "ring", "targets": ["n2"], "sides": [["n2"], ["n3"]],
               "atMillis": 1000, "holdMillis": 1000}]}
            """);
        assertThat(faults)
                .extracting(entry -> entry.fault().description())
                .containsExactly("partition n1 | n2 | n3", "partition n2 | n3");
    }

    @Test
    void the_follower_is_a_node_without_a_fault_while_faults_leave_no_leader() throws IOException {
        Scheduled kill = read("""
            {"version": 1, "faults": [{"kind": "kill", "targets": ["follower"], "atMillis": 0, "holdMillis": 1}]}
            """).get(0);
        assertThat(kill.resolve(new NodeRoles(THREE, null, null, Map.of(), Set.of("n1"))))
                .isEqualTo(new Kill(nodes("n2")));
        assertThatThrownBy(() -> kill.resolve(new NodeRoles(THREE, null, null, Map.of(), Set.of())))
                .hasMessageEndingWith("no leader is known");
    }

    /** The second fault of a schedule stands on its third line. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
        "kind": "flood"                                  ! kind: no fault "flood" (clock, connection, disk, kill, loss, membership, partition, partition+kill, pause, pressure, restart, slow, upgrade)
        "targets": ["n1"]                                ! kind: is missing (clock, connection, disk, kill, loss, membership, partition, partition+kill, pause, pressure, restart, slow, upgrade)
        "kind": 7                                        ! kind: must be a string, not 7
        "kind": "slow", "shape": "lnk"                   ! shape: no shape of slow "lnk" (link, client, jitter, jitter-client, bandwidth, bandwidth-client, slicer, slicer-client)
        "kind": "slow"                                   ! shape: is missing (link, client, jitter, jitter-client, bandwidth, bandwidth-client, slicer, slicer-client)
        "kind": "partition", "shape": "oneway"           ! shape: no shape of partition "oneway" (one, split, halves, shatter, one-way, bridge, ring, link, random, client)
        "kind": "kill", "target": ["n1"]                 ! target: no such field (kind, shape, atMillis, holdMillis, targets, on, delayMillis, times)
        "kind": "kill", "latencyMillis": 5               ! latencyMillis: no such field (kind, shape, atMillis, holdMillis, targets, on, delayMillis, times)
        "kind": "kill", "holdMillis": 1                  ! atMillis: is missing
        "kind": "kill", "atMillis": -5                   ! atMillis: must be a whole number of milliseconds, 0 to 86400000, not -5
        "kind": "kill", "atMillis": 1.5                  ! atMillis: must be a whole number of milliseconds, 0 to 86400000, not 1.5
        "kind": "kill", "atMillis": "4s"                 ! atMillis: must be a whole number of milliseconds, 0 to 86400000, not the string "4s"
        "kind": "kill", "atMillis": 9000, "holdMillis": -1 ! holdMillis: must be a whole number of milliseconds, 0 to 86400000, not -1
        "kind": "kill", "atMillis": 9000, "holdMillis": 99999999999999999999 ! holdMillis: must be a whole number of milliseconds, 0 to 86400000, not 1.0E20
        "kind": "kill", "atMillis": 9000, "holdMillis": 1 ! targets: is missing
        "kind": "kill", "atMillis": 9000, "holdMillis": 1, "targets": [] ! targets: must be a non-empty list
        "kind": "kill", "atMillis": 9000, "holdMillis": 1, "targets": "n1" ! targets: must be a non-empty list
        "kind": "kill", "atMillis": 9000, "holdMillis": 1, "targets": ["n1", "n9"] ! targets[1]: no node "n9" (n1, n2, n3, leader, follower, F1)
        "kind": "kill", "atMillis": 3999, "holdMillis": 1, "targets": ["n1"] ! atMillis: must be 4000 or more, when the previous fault ends (to let faults overlap, set "version": 2), not 3999
        "kind": "kill", "atMillis": 60000, "holdMillis": 1, "targets": ["n1"] ! atMillis: must be less than the time limit of 60000, not 60000
        "kind": "slow", "shape": "link", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "links": ["n1>n2"] ! links[0]: no link "n1>n2" (such as n1->n2, between two of n1, n2, n3)
        "kind": "slow", "shape": "link", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "links": ["n1->n1"] ! links[0]: no link "n1->n1" (such as n1->n2, between two of n1, n2, n3)
        "kind": "slow", "shape": "client", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "latencyMillis": 0 ! latencyMillis: must be a whole number of milliseconds, 1 to 86400000, not 0
        "kind": "slow", "shape": "client", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "latencyMillis": 9 ! jitterMillis: is missing
        "kind": "slow", "shape": "bandwidth", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "kilobytesPerSecond": 16 ! links: is missing
        "kind": "slow", "shape": "bandwidth-client", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "kilobytesPerSecond": 0 ! kilobytesPerSecond: must be a whole number, 1 to 1000, not 0
        "kind": "slow", "shape": "slicer-client", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sliceBytes": 2000, "pauseMicros": 1 ! sliceBytes: must be a whole number, 8 to 1024, not 2000
        "kind": "slow", "shape": "slicer-client", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sliceBytes": 64, "pauseMicros": 1 ! pauseMicros: must be a whole number, 100 to 20000, not 1
        "kind": "connection", "shape": "reset-client", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "links": ["n1->n2"] ! links: must be left out when the fault targets clients
        "kind": "connection", "shape": "half-open", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"] ! links: is missing
        "kind": "partition", "shape": "one", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sides": [["n1"]] ! sides: must be at least two lists of nodes
        "kind": "partition", "shape": "one", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sides": [["n1"], ["n4"]] ! sides[1][0]: no node "n4" (n1, n2, n3, leader, follower, F1, others)
        "kind": "partition", "shape": "one", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sides": [["n1"], ["n1"]] ! sides: leave no link to block
        "kind": "partition+kill", "shape": "others", "atMillis": 55000, "holdMillis": 1, "targets": ["n2"], "sides": [["n1"], ["n2"]], "beforeMillis": 5000 ! atMillis: must be less than the time limit of 60000 less beforeMillis, not 55000
        "kind": "partition+kill", "shape": "others", "atMillis": 9000, "holdMillis": 1, "targets": ["n2"], "sides": [["n1"], ["n2"]], "afterMillis": 60001 ! afterMillis: must be a whole number, 0 to 60000, not 60001
        "kind": "clock", "shape": "strobe", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "amount": 200 ! everyMillis: is missing
        "kind": "clock", "shape": "strobe", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "amount": 200, "everyMillis": 0 ! everyMillis: must be a whole number of milliseconds, 1 to 86400000, not 0
        "kind": "clock", "shape": "bump", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "amount": 200, "everyMillis": 5 ! everyMillis: applies only to the shape strobe
        "kind": "membership", "shape": "remove", "atMillis": 9000, "holdMillis": 1, "targets": ["n1", "n2"] ! targets: must be one node, so that the others keep a quorum, not 2
        "kind": "membership", "shape": "add", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"] ! targets: no such field (kind, shape, atMillis, holdMillis, on, delayMillis, times)
        "kind": "kill", "atMillis": 9000, "holdMillis": 1, "targets": ["F2"] ! targets[0]: no node "F2" (n1, n2, n3, leader, follower, F1)
        "kind": "kill", "atMillis": 9000, "holdMillis": 1, "targets": ["logger"] ! targets[0]: no node "logger" (n1, n2, n3, leader, follower, F1)
        "kind": "partition", "shape": "one", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sides": [["n1", "n2", "n3"], ["others"]] ! sides: leave no node for "others"
        "kind": "partition", "shape": "one", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sides": [["F1"], ["n1", "n2"]] ! sides: have a node on two sides: [[n2], [n1, n2]]
        "kind": "kill", "atMillis": 9000, "times": 2       ! times: applies only to a fault with a trigger ("on")
        "kind": "kill", "atMillis": 9000, "holdMillis": 1, "targets": ["follower", "follower"] ! targets[1]: "follower" is listed twice, and stands for the same node both times
        "kind": "kill", "on": {"fault": "F1"}, "atMillis": 9000, "delayMillis": 51000, "holdMillis": 1, "targets": ["n1"] ! delayMillis: must be less than the 51000 ms from atMillis to the time limit, not 51000
        "kind": "kill", "on": "NEWLEADER"                ! on: must be an object
        "kind": "kill", "on": {"log": "a", "fault": "F1"} ! on: must have exactly one of the fields log, leaderChange, fault, call

        "kind": "kill", "on": {"fault": "F1", "node": "n1"} ! on.node: no such field (fault)
        "kind": "kill", "on": {"fault": "F2"}            ! on.fault: no earlier fault "F2" (F1)
        "kind": "kill", "on": {"leaderChange": false}    ! on.leaderChange: must be true, not false
        "kind": "kill", "on": {"log": "(a"}              ! on.log: must be a regular expression: Unclosed group
        "kind": "kill", "on": {"log": "a", "node": "n7"} ! on.node: no node "n7" (n1, n2, n3, leader, follower, F1)
        "kind": "kill", "on": {"fault": "F1"}, "times": 0 ! times: must be a whole number, 1 to 10000, not 0
        "kind": "disk", "shape": "lose", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "amount": 0, "seed": 1, "files": "*.wal" ! files: applies only to the shapes flip, truncate
        "kind": "disk", "shape": "flip", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "amount": 0, "seed": 1, "files": "[a" ! files: must be a glob such as *.wal: Missing ']
        "kind": "partition", "shape": "one", "atMillis": 9000, "holdMillis": 1, "targets": ["n1"], "sides": [["n1"], ["others"]], "port": 2181 ! port: must be one of the peer ports of staged [2888, 3888], not 2181
        """)
    void a_wrong_field_is_told_with_its_line_and_what_is_allowed(String second, String told) {
        assertThatThrownBy(() -> read("""
            {"version": 1, "faults": [
              {"kind": "pause", "targets": ["n2"], "atMillis": 1000, "holdMillis": 3000},
              {%s}]}
            """.formatted(second)))
                .isInstanceOf(IllegalArgumentException.class)
                .extracting(ScheduleFileTest::complaint)
                .isEqualTo("written.json:3: faults[1]." + told);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
        {"version": 0, "faults": []}             ! written.json:1: version: must be 1 to 2, not 0
        {"version": 3, "faults": []}             ! written.json:1: version: format 3 is newer than the supported format 2: open it with the Faultline version that wrote it, or a later one
        {"version": "1", "faults": []}           ! written.json:1: version: must be a whole number, not the string "1"
        {"version": 1}                           ! written.json:1: faults: is missing
        {"version": 1, "faults": {}}             ! written.json:1: faults: must be a list
        {"version": 1, "faults": [7]}            ! written.json:1: faults[0]: must be an object
        {"version": 1, "faults": [], "seed": 1}  ! written.json:1: seed: no such field ($schema, version, services, faults, operations, finalOperations)
        []                                       ! written.json:1: must be an object
        {"version": 1, "version": 1}             ! written.json:1: Duplicate field 'version'
        {} {}                                    ! written.json:1: unexpected content after the end of the document
        """)
    void a_wrong_whole_is_told(String text, String told) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .extracting(ScheduleFileTest::complaint)
                .isEqualTo(told);
    }

    @Test
    void what_is_no_json_is_told_with_its_line() {
        assertThatThrownBy(() -> read("{\"version\": 1,\n \"faults\": [}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("written.json:2: ")
                .extracting(e -> e.getMessage().lines().count())
                .isEqualTo(1L);
        assertThatThrownBy(() -> read("")).hasMessageEndingWith("written.json: is empty");
        assertThatThrownBy(() -> ScheduleFile.read(
                        folder.resolve("none.json"), Faults.WITH_COMBINED, THREE, new StagedCluster(3).system, MINUTE))
                .hasMessageEndingWith("none.json: no such file");
    }

    @Test
    void comments_trailing_commas_and_whole_numbers_with_a_point_are_read() {
        assertThat(read("""
            // one kill
            {"version": 1.0, "faults": [ # as a script writes it
              {"atMillis": 2000.0, "holdMillis": 1e3, /* of */ "kind": "kill", "targets": ["n1"]},
            ]}
            """))
                .containsExactly(new Scheduled(1, new Kill(nodes("n1")), Duration.ofSeconds(2), Duration.ofSeconds(1)));
    }

    @Test
    void syntax_errors_do_not_name_the_settings_of_the_json_library() {
        assertThatThrownBy(() -> read("{\"faults\":\n" + "[".repeat(100_000)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith(
                        "written.json:2: Document nesting depth (1001) exceeds the maximum allowed (1000)");
        assertThatThrownBy(() -> read("{\"version\": NaN}")).hasMessageEndingWith(":1: Non-standard token 'NaN'");
        assertThatThrownBy(() -> read("{\"faults\": [\n")).hasMessageEndingWith("(start marker at line 1)");
    }

    @Test
    void a_fault_that_the_system_cannot_have_is_told() {
        assertThatThrownBy(() -> read("""
            {"version": 1, "faults": [
              {"kind": "kill", "targets": ["n2"], "atMillis": 1000, "holdMillis": 3000}]}
            """, new Immortal()))
                .extracting(ScheduleFileTest::complaint)
                .isEqualTo("written.json:2: faults[0].kind: no fault of immortal \"kill\" (connection, loss, partition,"
                        + " slow)");
    }

    @Test
    void a_fault_that_needs_more_nodes_is_told() {
        Path file = folder.resolve("written.json");
        ScheduleFile.write(
                file, List.of(new Scheduled(1, new RemoveMember(nodes("n1")), Duration.ZERO, Duration.ofSeconds(1))));
        assertThatThrownBy(() -> ScheduleFile.read(
                        file, Faults.WITH_COMBINED, List.of("n1", "n2"), new StagedCluster(2).system, MINUTE))
                .hasMessageEndingWith("faults[0].kind: a membership needs at least 3 nodes, not 2");
    }

    /** The published schema knows the same faults, shapes and fields as the code. */
    @Test
    void the_schema_is_that_of_the_code() throws IOException {
        List<Form> forms = Stream.concat(Faults.available().stream(), Stream.of(MemberRebuild.KIND))
                .flatMap(kind -> kind.forms().stream())
                .toList();
        JsonNode schema = new ObjectMapper().readTree(ScheduleFile.class.getResourceAsStream("schedule.schema.json"));
        assertThat(schema.at("/properties/version/enum/1").asInt()).isEqualTo(ScheduleFile.VERSION);
        assertThat(schema.at("/properties/faults/items/oneOf").findValuesAsText("$ref"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(forms.stream().map(Form::name), Stream.of("Action"))
                                .distinct()
                                .map(name -> "#/$defs/" + name)
                                .toList());
        String actionName = schema.at("/$defs/Action/properties/kind/pattern").asText();
        assertThat("move-leader").matches(actionName);
        assertThat(FORMS).noneMatch(form -> form.kind().matches(actionName));
        assertThat(forms).allSatisfy(form -> {
            JsonNode fault = schema.at("/$defs/" + form.name());
            if (form.name().equals("Action")) {
                assertThat(form.kind()).matches(actionName);
            } else {
                assertThat(fault.at("/properties/kind/const").asText()).isEqualTo(form.kind());
            }
            assertThat(texts(fault.at("/properties/shape/enum"))).isEqualTo(form.shapes());
            assertThat(fault.get("properties").fieldNames())
                    .toIterable()
                    .containsExactlyInAnyOrderElementsOf(form.allowed());
            assertThat(form.allowed()).containsAll(texts(fault.get("required")));
        });
    }

    private static List<String> texts(JsonNode list) {
        return Stream.iterate(0, i -> i < list.size(), i -> i + 1)
                .map(i -> list.get(i).asText())
                .toList();
    }

    /** A system that can be neither killed nor paused. */
    private static final class Immortal implements PaperSystem {
        @Override
        public String name() {
            return "immortal";
        }

        @Override
        public Optional<Process> process(Node node) {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5", "0.1", "7", "29", "12.25"})
    void a_percentage_of_loss_is_written_as_it_was_read(String percent) throws IOException {
        Path file = Files.writeString(folder.resolve("loss.json"), """
            {"faults": [{"atMillis": 0, "holdMillis": 1, "kind": "loss", "shape": "link", "targets": ["n1"],
                         "links": ["n2->n1"], "percent": %s}]}
            """.formatted(percent));
        List<Scheduled> faults =
                ScheduleFile.read(file, Faults.WITH_COMBINED, THREE, new StagedCluster(3).system, MINUTE);

        assertThat(faults.get(0).fault().summary()).isEqualTo("lose " + percent + " % on n2->n1");
        ScheduleFile.write(file, faults);
        assertThat(file).content().containsPattern("\"percent\" ?: " + percent + "[,\\s]");
    }
}
