package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.store.FaultsRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Pressure and disk faults on Kubernetes. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesPrivilegedFaultsIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final String ETCD = " --seed=1 --system=" + RunningEtcd.EXAMPLE;

    @RegisterExtension
    final RunningEtcd running = new RunningEtcd(KUBERNETES);

    @TempDir
    Path directory;

    @Test
    void every_shape_is_proved_and_no_mount_stays_on_the_node() throws Exception {
        // At a lowered rate, etcd might never reach the limit of pressure:cpu.
        Harness run = KUBERNETES.run(directory, 0, "faults --faults=pressure,disk --rate=60" + ETCD);

        assertThat(run.faults().faults())
                .extracting(FaultsRecord.Window::shape)
                .containsExactly("cpu", "memory", "lose", "torn", "slow", "eio", "full");
        assertThat(run.verdict().verdict()).isEqualTo("valid");
        assertThat(Harness.lines("docker", "exec", KUBERNETES.cluster().context() + "-1", "cat", "/proc/mounts"))
                .isNotEmpty()
                .noneMatch(line -> line.startsWith("faultline-disk"));
    }

    /** If the successors found older files than their predecessors had written, the set would lose elements. */
    @Test
    void replaced_pods_keep_their_data_and_get_a_disk_again() throws Exception {
        Harness run =
                KUBERNETES.run(directory, 0, "run --workload=set --rate=30 --time-limit=55" + ETCD + schedule("""
            {"atMillis": 5000, "holdMillis": 1000, "kind": "pod-delete", "targets": ["n1", "n2", "n3"]},
            {"atMillis": 40000, "holdMillis": 4000, "kind": "disk", "shape": "slow", "amount": 20, "seed": 1, "targets": ["n1"]}"""));

        assertThat(run.faults().faults()).hasSize(2);
    }

    @Test
    void writes_are_lost_if_every_disk_ignores_fsync() throws Exception {
        Harness run =
                KUBERNETES.run(directory, 1, "run --workload=set --rate=30 --time-limit=30" + ETCD + schedule("""
            {"atMillis": 5000, "holdMillis": 4000, "kind": "disk", "shape": "lie", "amount": 0, "seed": 1, "targets": ["n1", "n2", "n3"]}"""));

        assertThat(run.output()).contains("were lost");
    }

    @Test
    @Tag("release")
    void a_limit_is_gone_within_a_minute_after_the_harness_is_killed() throws Exception {
        running.start(RunningEtcd.OPT_IN, RunningEtcd.manifests());
        Callable<String> quota = () -> running.kubectl(
                "exec etcd-0 -c etcd -- find /sys/fs/cgroup/ -maxdepth 2 ( -name cpu.max -o -name cpu.cfs_quota_us ) -exec cat {} +");
        String unlimited = quota.call();

        Harness run = KUBERNETES.start(
                directory,
                "run --rate=20 --time-limit=200 " + running.options(running.tester(directory)) + schedule("""
            {"atMillis": 1000, "holdMillis": 190000, "kind": "pressure", "shape": "cpu", "percent": 20, "targets": ["n1"]}"""));
        try {
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(quota, now -> now.startsWith("20000"));
        } finally {
            run.kill();
        }

        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(2))
                .until(quota, unlimited::equals);
    }

    @Test
    void damage_to_files_is_refused_by_name() throws Exception {
        assertThat(KUBERNETES
                        .run(directory, 254, "run --faults=disk:flip" + ETCD)
                        .output())
                .contains("disk:flip", "damaged data");
    }

    private String schedule(String faults) throws IOException {
        return " --schedule="
                + Files.writeString(
                        directory.resolve("schedule.json"), "{\"version\": 1, \"faults\": [" + faults + "]}");
    }
}
