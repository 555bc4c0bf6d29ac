package dev.faultline.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.compose.UpgradeSection;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.store.VerdictRecord.Found;
import dev.faultline.harness.system.version.StackVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimsTrialTest {
    private static final Map<String, String> OPERATIONS = Map.of(
            "probe", "probe: GET /ready",
            "register",
                    "register: {read: {request: 'GET /{key}', result: /n, absent: 404}, write: 'PUT /{key} {value}'}",
            "set", "set: {add: 'POST /all {value}', read: {request: GET /all, result: '$[*]'}}",
            "journey", "journey: {steps: ['PUT /{fresh} 1', 'GET /{fresh}']}");

    @ParameterizedTest
    @CsvSource({"probe, probe", "probe register, register", "register set, set", "set journey register, journey"})
    void the_workload_is_the_one_that_checks_most(String declared, String chosen, @TempDir Path folder)
            throws IOException {
        StringBuilder text =
                new StringBuilder("services: {api: {image: 'api:1'}}\nx-faultline:\n  port: 80\n  client:\n");
        for (String workload : declared.split(" ")) {
            text.append("    ").append(OPERATIONS.get(workload)).append('\n');
        }
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        Path next = Files.writeString(folder.resolve("next.yaml"), "services: {api: {image: 'api:2'}}");
        UpgradeSection section = new UpgradeSection(file, Map.of(), StackVersion.NEW, next);

        assertThat(new ClaimsTrial(section.withAllClaims(folder), new ClassPathOption()).workload())
                .isEqualTo(chosen);
    }

    @ParameterizedTest
    @CsvSource({"set, invalid, UNDECIDED", "set, valid, HELD", "deploy, invalid, HELD"})
    void no_claim_has_held_if_another_checker_found_a_violation(String checker, String verdict, State rollback) {
        List<ClaimResult> claims = List.of(
                new ClaimResult(Claim.SIDE_BY_SIDE, State.FAILED, ""), new ClaimResult(Claim.ROLLBACK, State.HELD, ""));

        assertThat(ClaimsTrial.unlessRefuted(claims, List.of(new Found(checker, verdict, "", Map.of()))))
                .extracting(ClaimResult::state)
                .containsExactly(State.FAILED, rollback);
    }
}
