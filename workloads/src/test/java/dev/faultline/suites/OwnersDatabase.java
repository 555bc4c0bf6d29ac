package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.store.FaultsRecord.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The etcd cluster that runs on the test hosts before and after a run. It holds one key, which its owner wrote. */
final class OwnersDatabase {
    private static final String ETCDCTL = "ETCDCTL_API=3 etcdctl --endpoints=http://$(hostname -i):2379 ";

    private static final String EVERY_KIND = """
        {"version": 1, "faults": [
          {"kind": "partition", "shape": "one", "targets": ["n1"], "sides": [["n1"], ["n2", "n3"]], "atMillis": 1000, "holdMillis": 10000},
          {"kind": "kill", "targets": ["n2"], "atMillis": 14000, "holdMillis": 7000},
          {"kind": "clock", "shape": "bump", "targets": ["n3"], "amount": 60000, "atMillis": 24000, "holdMillis": 2000},
          {"kind": "disk", "shape": "lose", "targets": ["n1"], "amount": 0, "seed": 5, "atMillis": 29000, "holdMillis": 7000}]}
        """;

    private final LentHosts hosts;

    OwnersDatabase(LentHosts hosts) {
        this.hosts = hosts;
        await().atMost(Duration.ofMinutes(2))
                .until(() -> hosts.on("db1", ETCDCTL + "put owner ann").equals("OK"));
    }

    /** Whether each host serves the owner's key, and nothing that a run wrote. */
    boolean serves() throws IOException, InterruptedException {
        for (String host : hosts.names()) {
            if (!hosts.on(host, ETCDCTL + "get --prefix '' 2>&1").equals("owner\nann")) {
                return false;
            }
        }
        return true;
    }

    /** Runs a test with four kinds of fault, and returns its output. The time limit allows for faults that begin late. */
    String proveEveryKind(Path results) throws IOException, InterruptedException {
        Path schedule = Files.writeString(results.resolve("every.json"), EVERY_KIND);
        Harness run = Harness.run(
                results, hosts.options("--schedule=" + schedule, "--time-limit=55", "--rate=50", "--seed=3"));
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.faults().faults())
                .extracting(Window::kind)
                .containsExactly("partition", "kill", "clock", "disk");
        assertThat(run.faults().faults())
                .allMatch(window -> window.proof() != null && window.proof().proved());
        return run.output();
    }
}
