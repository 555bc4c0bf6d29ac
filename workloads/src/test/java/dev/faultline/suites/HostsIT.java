package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.store.FaultsRecord.Segment;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Hosts that are in use: they have every fault, and get back what they had, whatever becomes of the harness. */
@ExtendWith(Containers.class)
@Isolated("the hosts of a JVM have one name")
@Tag("slow")
class HostsIT {

    private static final String CUT = """
        {"version": 1, "faults": [
          {"kind": "partition", "shape": "one", "targets": ["n1"], "sides": [["n1"], ["n2", "n3"]], "atMillis": 1000, "holdMillis": 110000}]}
        """;

    /** While n1 is isolated, two triggers kill it. Then the partition moves to n3 without a gap, and last one port is blocked. */
    private static final String OVERLAPS = """
        {"version": 2, "faults": [
          {"kind": "partition", "shape": "one", "targets": ["n1"], "sides": [["n1"], ["others"]], "atMillis": 1000, "holdMillis": 14000},
          {"kind": "kill", "targets": ["F1"], "on": {"fault": "F1"}, "delayMillis": 1000, "holdMillis": 500},
          {"kind": "kill", "targets": ["logger"], "on": {"log": "became follower", "node": "F2"}, "holdMillis": 500},
          {"kind": "partition", "shape": "one", "targets": ["n3"], "sides": [["n3"], ["others"]], "atMillis": 14999, "holdMillis": 9000},
          {"kind": "partition", "shape": "one", "targets": ["n3"], "sides": [["n3"], ["others"]], "port": 2380, "atMillis": 29000, "holdMillis": 5000}]}
        """;

    private static final Duration TO_BEGIN = Duration.ofMinutes(2);
    private static final Duration TO_HEAL = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private LentHosts hosts;
    private OwnersDatabase database;

    @BeforeEach
    void lend() throws Exception {
        hosts = new LentHosts(folder);
        database = new OwnersDatabase(hosts);
    }

    @AfterEach
    void giveBack() throws Exception {
        hosts.remove();
    }

    @Test
    @Tag("release")
    void they_heal_by_themselves_and_have_every_fault_proved_while_nobody_is_kept_from_ssh() throws Exception {
        String before = hosts.state();
        hosts.visitEachOther();

        killInMidPartition("alone");
        long killed = System.nanoTime();
        await().atMost(TO_HEAL).pollInterval(Duration.ofSeconds(1)).until(database::serves);
        System.out.println(
                "healed after " + Duration.ofNanos(System.nanoTime() - killed).toSeconds() + " s");
        await().atMost(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(hosts.state()).isEqualTo(before));

        killInMidPartition("followed");
        assertThat(database.proveEveryKind(results("next"))).contains("swept");

        await().atMost(TO_BEGIN).until(database::serves);
        assertThat(hosts.state()).isEqualTo(before);
        assertThat(hosts.visits("refused")).containsOnly(0L);
        assertThat(hosts.visits("in")).allMatch(count -> count > 100);
    }

    @Test
    void overlapping_and_triggered_faults_are_proved_and_leave_nothing_behind() throws Exception {
        String before = hosts.state();
        Path schedule = Files.writeString(folder.resolve("overlaps.json"), OVERLAPS);

        Harness run = Harness.run(
                results("overlaps"), hosts.options("--schedule=" + schedule, "--time-limit=40", "--rate=20"));

        assertThat(run.exitCode()).as(run.output()).isZero();
        List<Window> faults = run.faults().faults();
        assertThat(faults).hasSize(5).allMatch(window -> window.proof().proved());
        assertThat(faults.get(0).segments())
                .extracting(Segment::faults)
                .contains(List.of("F1", "F2"), List.of("F1", "F3"), List.of("F1", "F4"));
        assertThat(faults.get(2).proof().summary()).contains("the process was frozen", "after n1 logged");
        assertThat(faults.get(4).proof().summary()).startsWith("port 2380 responded on 0 of 4 links");
        await().atMost(TO_BEGIN).until(database::serves);
        assertThat(hosts.state()).isEqualTo(before);
    }

    @Test
    void a_partition_is_not_proved_once_the_members_use_an_undeclared_port() throws Exception {
        Path schedule = Files.writeString(folder.resolve("cut.json"), CUT.replace("110000", "4000"));
        String[] options = hosts.options("--schedule=" + schedule, "--time-limit=10", "--rate=20");

        Harness declared = Harness.run(results("declared"), options);
        assertThat(declared.exitCode()).as(declared.output()).isZero();

        await().atMost(TO_BEGIN).until(database::serves);
        for (String host : hosts.names()) {
            hosts.on(host, "sed -i 's/2380/2390/g; s,etcd/data,etcd/other,' /usr/local/bin/database");
        }
        Harness undeclared = Harness.run(results("undeclared"), options);
        assertThat(undeclared.exitCode()).as(undeclared.output()).isEqualTo(2);
        assertThat(undeclared.faults().faults().get(0).proof().summary()).contains("BYPASSED", ":2390");
    }

    @Test
    @Tag("release")
    void what_the_owner_has_where_ours_would_be_is_refused_and_left_alone() throws Exception {
        String own = "/srv/etcd.faultline/own /var/lib/faultline/own";
        hosts.on("db2", "mkdir -p /srv/etcd.faultline /var/lib/faultline && echo ann | tee " + own);
        String before = hosts.state();

        Harness run = Harness.run(results("refused"), hosts.options("--time-limit=5"));

        assertThat(run.exitCode()).as(run.output()).isEqualTo(255);
        assertThat(run.output()).contains("exists and is not from an earlier run");
        assertThat(hosts.on("db2", "cat " + own)).isEqualTo("ann\nann");
        assertThat(hosts.state()).isEqualTo(before);
        assertThat(database.serves()).isTrue();
    }

    /** A laptop that was closed goes on where it was: with clients that write. */
    @Test
    void a_harness_that_slept_longer_than_hosts_wait_writes_to_nobodys_data() throws Exception {
        String before = hosts.state();
        Harness run = Harness.start(results("slept"), hosts.options("--time-limit=70"));
        // Until the first write, the run's copy of the data looks like the owner's.
        await().atMost(TO_BEGIN).until(() -> run.hasRecorded(":type :ok") && !database.serves());
        run.signal("STOP");
        await().atMost(TO_HEAL).pollInterval(Duration.ofSeconds(1)).until(database::serves);

        run.signal("CONT");
        assertThat(run.exitCode()).as(run.output()).isEqualTo(2);

        assertThat(database.serves()).isTrue();
        assertThat(hosts.state()).isEqualTo(before);
    }

    /** The others still have the data of the run then, and are members of the same cluster. */
    @Test
    void a_host_that_is_started_anew_in_mid_run_gets_nothing_of_the_run() throws Exception {
        String before = hosts.state();
        Harness run = Harness.start(results("restarted"), hosts.options("--time-limit=25"));
        await().atMost(TO_BEGIN).until(() -> run.hasRecorded(":type :ok"));

        hosts.restart("db2");
        assertThat(run.exitCode()).as(run.output()).isEqualTo(2);

        await().atMost(TO_BEGIN).until(database::serves);
        assertThat(hosts.state()).isEqualTo(before);
    }

    @Test
    @Tag("release")
    void a_wall_between_hosts_is_named_before_any_service_stops() throws Exception {
        hosts.on(
                "db2",
                "iptables -t raw -A PREROUTING -p tcp --dport 20001:20099 -s $(getent hosts db1 | cut -d ' ' -f 1) -j"
                        + " DROP");
        String before = hosts.state() + hosts.on("db2", "pidof etcd");

        Harness run = Harness.run(results("walled"), hosts.options("--time-limit=5"));

        assertThat(run.exitCode()).as(run.output()).isEqualTo(255);
        assertThat(run.output())
                .containsPattern("cannot reach it at TCP port 200\\d\\d: for a run, open TCP ports 20001 to 200");
        assertThat(hosts.state() + hosts.on("db2", "pidof etcd")).isEqualTo(before);
    }

    private Path results(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name));
    }

    private void killInMidPartition(String name) throws Exception {
        Path schedule = Files.writeString(folder.resolve(name + ".json"), CUT);
        Harness run = Harness.start(results(name), hosts.options("--schedule=" + schedule, "--time-limit=120"));
        await().atMost(TO_BEGIN).until(() -> {
            assertThat(run.isAlive()).as(run.output()).isTrue();
            return run.hasRecorded(":value \"F1 cut");
        });
        assertThat(hosts.on("db1", "iptables-save")).contains("-j DROP");
        run.kill();
    }
}
