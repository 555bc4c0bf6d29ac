package dev.faultline.nodeimage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Without a fault, the disk must answer as the real file system below it does. When it is full or loses power, it must do as ext4 does. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DiskComparisonIT {
    private static final int CALLS = 1000;

    private Containers containers;
    private String node;

    @BeforeAll
    void aMountedDisk() throws IOException {
        Assumptions.assumeTrue(Files.exists(Path.of("/dev/fuse")), "SKIPPED: this machine has no /dev/fuse");
        containers = Containers.orSkip();
        node = containers.nodeWithLoopDevices();
        on("faultline-disk mount /var/lib/store /data && mkdir /real");
        for (String name : List.of("random-calls.pl", "power-failures.pl")) {
            try (InputStream script = getClass().getResourceAsStream(name)) {
                on("cat > /tmp/" + name + " <<'END'\n" + new String(script.readAllBytes(), UTF_8) + "END\n");
            }
        }
    }

    @AfterAll
    void remove() {
        if (containers != null) {
            containers.close();
        }
    }

    private String on(String line) {
        return containers.on(node, line);
    }

    private List<String> calls(String top, int seed) {
        return on("perl /tmp/random-calls.pl %s/%d %d %d".formatted(top, seed, seed, CALLS))
                .lines()
                .toList();
    }

    private String tree(String top) {
        return on("cd " + top + " && find [0-9]* -printf '%p %y %m %U:%G %l\\n' -type f -exec cksum {} + | sort");
    }

    @Test
    void random_calls_get_the_same_results_and_leave_the_same_files() {
        for (int seed = 1; seed <= 8; seed++) {
            List<String> real = calls("/real", seed);
            List<String> ours = calls("/data", seed);
            assertThat(real).filteredOn(line -> line.contains(" ok ")).hasSizeGreaterThan(CALLS / 3);
            for (int i = 0; i < CALLS; i++) {
                assertThat(ours.get(i)).as("seed %d", seed).isEqualTo(real.get(i));
            }
        }
        assertThat(on("faultline-disk sync && faultline-disk lose")).isEmpty();
        assertThat(tree("/data")).isEqualTo(tree("/real"));
    }

    @Test
    void power_failures_and_full_disks_leave_the_same_files_as_on_ext4() {
        String mounted = containers.tryOn(node, """
                mknod /dev/loop-control c 10 237 && for n in $(seq 0 255); do mknod /dev/loop$n b 7 $n; done \
                && mkdir /ext4 /data/ext4 && truncate -s 16M /dev/shm/image && mkfs.ext4 -q /dev/shm/image \
                && mount -o loop /dev/shm/image /ext4 && umount /ext4""");
        Assumptions.assumeTrue(
                mounted.endsWith("exit 0"),
                "SKIPPED: ext4 cannot be mounted here, so the disk is not compared with it: " + mounted);
        StringBuilder all = new StringBuilder();
        for (int seed = 1; seed <= 6; seed++) {
            String ours = on("perl /tmp/power-failures.pl /data/ext4 " + seed + " 12");
            String real = "";
            // A sync() by any process on this machine makes ext4 keep more.
            for (int attempt = 0; attempt < 3 && !real.equals(ours); attempt++) {
                real = on("perl /tmp/power-failures.pl /ext4 " + seed + " 12 /dev/shm/image");
            }
            assertThat(ours).as("seed %d", seed).isEqualTo(real);
            all.append(real);
        }
        assertThat(all).contains("No space left on device", "left marks/0", "left marks/8");
    }

    @Test
    void a_reader_always_finds_a_file_that_another_process_keeps_replacing() {
        String script = """
                cd /data && printf x > state && perl -e '
                    my $writer = fork;
                    for (1..1000) {
                        if ($writer) { open F, "state" and -s F == 1 and <F> eq "x" or die "read $_: $!" }
                        else { open F, ">new" and print F "x" and close F and rename "new", "state" or die "write $_: $!" }
                    }
                    print "done" if $writer and wait and $? == 0'
                """;
        assertThat(on(script)).isEqualTo("done");
    }

    @Test
    void extended_attributes_survive_a_power_failure_once_they_are_synced() {
        String script = """
                attribute() { perl -e 'my ($get, $file, $value) = @ARGV;
                    syscall((`uname -m` =~ /aarch64/ ? 5 : 188) + 3 * $get, $file, my $name = "user.a", $value, 1, 0) >= 0 or die $!;
                    print $value if $get' "$@"; }
                set -e; cd /data; touch file; mkdir directory
                attribute 0 file x; attribute 0 directory y; sync .; attribute 0 file z
                faultline-disk lose; attribute 1 file _; attribute 1 directory _
                """;
        assertThat(on(script)).isEqualTo("xy");
    }

    @Test
    void a_directory_may_have_more_files_than_the_disk_has_descriptors() {
        assertThat(on("mkdir /data/many && cd /data/many && seq 4200 | xargs touch && ls | wc -l && rm -r /data/many"))
                .isEqualTo("4200");
    }
}
