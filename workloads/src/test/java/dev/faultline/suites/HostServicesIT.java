package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Every fault works on hosts that use sudo or systemd, and the run restores them. */
@ExtendWith(Containers.class)
@Isolated("the hosts of a JVM have one name")
@Tag("slow")
class HostServicesIT {
    @TempDir
    Path folder;

    private LentHosts hosts;

    @AfterEach
    void removeHosts() throws Exception {
        if (hosts != null) {
            hosts.remove();
        }
    }

    @Test
    void a_user_who_becomes_root_by_sudo_has_every_fault() throws Exception {
        hosts = LentHosts.ofUser(folder);
        proveEveryKindAndRestore();
    }

    @Test
    @Tag("release")
    void a_unit_of_systemd_has_every_fault() throws Exception {
        hosts = LentHosts.ofUnits(folder);
        proveEveryKindAndRestore();
    }

    @Test
    void a_kill_reaches_the_server_below_a_supervisor_whose_unit_has_kill_mode_process() throws Exception {
        hosts = LentHosts.ofSupervisedUnits(folder);

        assertThat(proveEveryKindAndRestore()).contains("each kill of database starts alert.service (OnFailure=)");
        for (String killed : List.of("db1", "db2")) {
            assertThat(hosts.on(killed, "journalctl --unit database --identifier systemd"))
                    .contains("status=9/KILL")
                    .doesNotContain("Found left-over process");
        }
    }

    /** Returns what the run printed. */
    private String proveEveryKindAndRestore() throws Exception {
        OwnersDatabase database = new OwnersDatabase(hosts);
        String before = hosts.state();

        String output = database.proveEveryKind(Files.createDirectory(folder.resolve("results")));

        await().atMost(Duration.ofMinutes(2)).until(database::serves);
        assertThat(hosts.state()).isEqualTo(before);
        return output;
    }
}
