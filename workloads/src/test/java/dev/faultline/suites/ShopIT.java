package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.MetricsRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example shop: a balancer, two application replicas and a MongoDB replica set, tested over HTTP. */
@ExtendWith(Containers.class)
@Isolated // the timing of its runs needs both cores
@Tag("slow")
class ShopIT {
    private static final Path SHOP = Path.of("src/it/compose/shop").toAbsolutePath();

    @TempDir
    Path results;

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        Process build = new ProcessBuilder(SHOP.resolve("build-images").toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
    }

    /**
     * @param setting a variable of the application, in YAML
     * @param overrides further Compose files of the shop
     */
    private Harness run(String setting, String options, String... overrides) throws IOException, InterruptedException {
        String app = "{environment: {" + setting + "}}";
        Path override =
                Files.writeString(results.resolve("setting.yaml"), "services: {app1: " + app + ", app2: " + app + "}");
        StringBuilder files = new StringBuilder("--system=" + SHOP.resolve("compose.yaml"));
        for (String file : overrides) {
            files.append(',').append(SHOP.resolve(file));
        }
        List<String> words = new ArrayList<>(List.of("run", files + "," + override));
        words.addAll(List.of((options + " --op-timeout 3s --seed 1").split(" ", -1)));
        return Harness.run(results, words.toArray(String[]::new));
    }

    @Test
    void majority_writes_survive_faults_in_every_tier() throws IOException, InterruptedException {
        Harness run = run(
                "W: majority",
                "--workload set --rate 40 --faults kill@app,partition@db:leader,slow@db --time-limit 90");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.verdict().sentence()).contains("kill", "partition", "slow link");
        assertThat(run.output()).contains("of the requests to app");
    }

    @Test
    void writes_that_only_the_primary_has_are_lost() throws IOException, InterruptedException {
        Harness run =
                run("W: '1'", "--workload set --rate 40 --faults partition@db:leader --fault-hold 10s --time-limit 25");

        assertThat(run.exitCode()).as(run.output()).isOne();
        assertThat(run.output())
                .contains("were lost")
                .containsPattern("F1 \\(partition mongo\\d \\| mongo\\d mongo\\d, with mongo\\d as leader");
    }

    @Test
    void killing_the_only_balancer_is_an_outage() throws IOException, InterruptedException {
        Harness run = run(
                "W: majority",
                "--workload set --rate 40 --faults kill@lb --fault-hold 5s --fault-limit kill@lb=1 --time-limit 25"
                        + " --objective availability>=99%");

        assertThat(run.exitCode()).as(run.output()).isOne();
        assertThat(run.verdict().sentence()).contains("availability>=99% broken");
        FaultFigures kill = Json.read(run.folder().metrics(), MetricsRecord.class)
                .recovery()
                .get(0);
        // The balancer is down for at least the hold, and at most from the kill until it has been started again.
        FaultsRecord.Window window = run.faults().faults().get(0);
        assertThat(kill.outage() / 1e9).isBetween(5.0, (window.healEnd() - window.injectStart()) / 1e9 + 1);
    }

    @ParameterizedTest
    @CsvSource({"unbounded, invalid, a metastable failure", "budget, valid, goodput was back"})
    @Tag("release")
    void only_a_retry_budget_ends_the_overload_after_a_burst(String retries, String verdict, String output)
            throws IOException, InterruptedException {
        Harness run = run(
                "RETRIES: " + retries,
                "--workload set --open-loop --concurrency 32 --rate 8:15s,40:4s,8 --time-limit 50 --slow-after 3s",
                "overload.yaml");

        assertThat(run.verdict().verdict()).as(run.output()).isEqualTo(verdict);
        assertThat(run.output()).contains(output);
    }

    @ParameterizedTest
    @CsvSource({"yes, valid", "no, invalid"})
    void lost_replies_find_a_transfer_that_ignores_its_key(String idempotent, String verdict)
            throws IOException, InterruptedException {
        Harness run = run(
                "IDEMPOTENT: '" + idempotent + "'",
                "--workload bank --rate 10 --concurrency 1 --option resend=yes --faults reply:client --time-limit 25");

        assertThat(run.verdict().verdict()).as(run.output()).isEqualTo(verdict);
    }
}
