package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.compose.ComposeSystem;
import dev.faultline.docker.DockerSource;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.fault.trap.TrapEffect;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.time.Seed;
import dev.faultline.hunt.ClaimedGuarantees;
import dev.faultline.hunt.HuntScope;
import dev.faultline.hunt.WorkloadChoice;
import dev.faultline.systems.kafka.Kafka;
import dev.faultline.workloads.bank.Bank;
import dev.faultline.workloads.register.Register;
import dev.faultline.workloads.set.GrowOnlySet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a hunt chooses for a store that a Compose file declares. Nothing is started. */
class HuntScopeTest {
    @TempDir
    Path folder;

    private HuntScope scope(String services, String... faults) throws IOException {
        return scopeWith("", services, faults);
    }

    private HuntScope scopeWith(String setting, String services, String... faults) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
                services: {%s}
                x-faultline:
                  port: 8000
                  data: /data
                  %s
                  client:
                    set: {add: "PUT /s/{value}", read: GET /s}
                    register: {write: "PUT /k/{key}/{value}", delete: "DELETE /k/{key}", read: {request: "GET /k/{key}", absent: 404}}
                """.formatted(services, setting));
        List<Workload<?>> known = List.of(new Register(), new GrowOnlySet(), new Bank());
        return new ClaimedGuarantees(List.of(), Map.of(), List.of(faults), List.of(), null, Map.of(), false)
                .scope(
                        ComposeSystem.read(file, "compose.yaml", Map.of()).system(),
                        Words.byName(known, Workload::name),
                        new UnprobedDocker());
    }

    private HuntScope.Reach reach(String... faults) throws IOException {
        return scope("a: {image: db}", faults).reach();
    }

    @Test
    void members_are_rebuilt_only_if_the_file_says_how() throws IOException {
        String members = "a: {image: db, deploy: {replicas: 3}}";

        assertThat(scope(members).faults()).noneMatch(fault -> fault.word().startsWith("membership"));
        assertThat(scopeWith("rebuild: {}", members).faults())
                .anyMatch(fault -> fault.word().equals("membership:rebuild"));
    }

    @Test
    void the_declaration_gives_the_workloads_and_the_deletions() throws IOException {
        HuntScope scope = scope("a: {image: db}", "kill");

        assertThat(scope.checks())
                .extracting(check -> check.workload().name())
                .containsExactlyInAnyOrder("register", "set");
        assertThat(new Register().variations(scope.system())).containsKey("deletes");
    }

    private HuntScope ofCluster(String client) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
                services: {a: {image: db}, b: {image: db}, c: {image: db}}
                x-faultline: {client: "%s://{host}:{port}", port: 8000, data: /data, leader: is-leader}
                """.formatted(client));
        return new ClaimedGuarantees(List.of(), Map.of(), List.of(), List.of(), null, Map.of(), false)
                .scope(
                        ComposeSystem.read(file, "compose.yaml", Map.of()).system(),
                        new ClassPathOption().workloads(),
                        new UnprobedDocker());
    }

    private static List<String> workloads(HuntScope scope) {
        return scope.checks().stream().map(check -> check.workload().name()).toList();
    }

    @Test
    void a_client_whose_reads_may_be_stale_gets_the_set() throws IOException {
        assertThat(workloads(ofCluster("nats"))).containsExactly("set");
    }

    private static HuntScope ofKafka(Map<String, String> options) {
        return new ClaimedGuarantees(List.of(), options, List.of("kill"), List.of(), null, Map.of(), false)
                .scope(new Kafka(), new ClassPathOption().workloads(), new UnprobedDocker());
    }

    @Test
    void kafka_gets_the_log_unless_an_option_gives_up_its_guarantee() {
        assertThat(workloads(ofKafka(Map.of()))).containsExactly("log");
        assertThat(workloads(ofKafka(Map.of("retries", "idempotent")))).containsExactly("log");
        Map.of("acks", "1", "retries", "plain", "min-insync-replicas", "1", "unclean-election", "yes")
                .forEach((option, value) -> assertThatThrownBy(() -> ofKafka(Map.of(option, value)))
                        .hasMessageContaining("name the workloads"));
    }

    @Test
    void a_short_budget_keeps_the_main_workloads_and_lists_the_others() throws IOException {
        HuntScope all = ofCluster("zookeeper");
        HuntScope fitting = WorkloadChoice.fitting(all, Duration.ofMinutes(10), new Seed(1));

        assertThat(workloads(fitting)).hasSize(8).contains("set", "register", "append", "set-full");
        assertThat(fitting.leftOut().get(0).split(": ")[1].split(", "))
                .hasSize(all.checks().size() - 8)
                .doesNotContainAnyElementsOf(workloads(fitting));
        assertThat(workloads(WorkloadChoice.fitting(all, Duration.ofMinutes(10), new Seed(2))))
                .isNotEqualTo(workloads(fitting));
        assertThat(WorkloadChoice.fitting(all, Duration.ofMinutes(30), new Seed(1)))
                .isSameAs(all);
    }

    @Test
    void images_replace_the_power_failures_that_the_user_has_not_named_as_traps() throws IOException {
        assertThat(reach("disk").imageShapes()).containsExactly("lose", "torn", "reorder");
        assertThat(reach("disk").traps()).extracting(TrapEffect::word).containsExactly("kill", "eio", "full", "delay");
        assertThat(reach("disk:lose").imageShapes()).containsExactly("lose");
        assertThat(reach("disk:torn").imageShapes()).containsExactly("lose", "torn");
        assertThat(reach("disk:torn", "trap:first-start").traps()).containsExactly(TrapEffect.TORN);
        assertThat(reach("disk:lose", "trap:lose").traps()).containsExactly(TrapEffect.LOSE);
        assertThat(reach("kill", "disk:eio", "trap:torn").imageShapes()).isEmpty();
    }

    @Test
    void a_cluster_keeps_its_live_traps() throws IOException {
        HuntScope.Reach reach = scope("a: {image: db}, b: {image: db}", "disk:lose", "disk:reorder")
                .reach();

        assertThat(reach.imageShapes()).isEmpty();
        assertThat(reach.traps()).containsExactly(TrapEffect.LOSE, TrapEffect.REORDER);
    }

    /** Docker's capabilities, whatever this machine supports. */
    private static final class UnprobedDocker implements ProviderSource {
        @Override
        public String name() {
            return "docker";
        }

        @Override
        public Optional<String> missing() {
            return Optional.empty();
        }

        @Override
        public Set<Capability> capabilities() {
            return new DockerSource().capabilities();
        }

        @Override
        public Provider ready(Optional<String> image, Steps steps) {
            throw new UnsupportedOperationException();
        }
    }
}
