package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.report.stored.RoleSpan;
import dev.faultline.harness.report.stored.RunReader;
import dev.faultline.harness.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every output tells the same story, and names a fault only with evidence. */
class DiagnosisTest {
    private static final String LOSSY =
            "system: single-leader, options: {replication: async}, workload: set, faults: [partition, kill], targets: leader, nodes: 3, rate: 40, time-limit: 30, seed: 1";

    @TempDir
    Path folder;

    private Terminal.Ended ended(int code, String command) {
        Terminal.Ended ended = Terminal.quiet((command + " --results=" + folder).split(" "));
        assertThat(ended.code()).as("%s", ended).isEqualTo(code);
        return ended;
    }

    private Path file(String keys) throws IOException {
        return Files.writeString(folder.resolve("faultline.yaml"), "tests: {one: {" + keys + "}}");
    }

    /** The only line of the output, whose fields the schema must describe. */
    private static JsonNode json(Terminal.Ended ended) throws IOException {
        JsonNode schema = new ObjectMapper()
                .readTree(Path.of("../../docs/reference/result.schema.json").toFile());
        assertThat(ended.out()).hasSize(1);
        JsonNode result = new ObjectMapper().readTree(ended.out().get(0));
        assertThat(schema.get("required")).allMatch(name -> result.has(name.asText()));
        assertDescribed(schema, result);
        assertDescribed(schema.at("/properties/diagnosis"), result.path("diagnosis"));
        return result;
    }

    private static void assertDescribed(JsonNode schema, JsonNode value) {
        value.forEachEntry((name, field) -> assertThat(
                        schema.at("/properties/" + name + "/type").toString().replace("integer", "number"))
                .as(name)
                .containsIgnoringCase(field.getNodeType().name()));
    }

    @Test
    void all_outputs_have_the_same_headline_and_steps() throws IOException {
        Terminal.Ended run = ended(
                1,
                "run " + file(LOSSY) + " --json --junit=" + folder.resolve("j.xml") + " --summary="
                        + folder.resolve("s.md"));
        JsonNode result = json(run);
        JsonNode diagnosis = result.get("diagnosis");
        String text = String.join(" ", ended(0, "report latest --text").out());

        assertThat(result.get("symptoms")).hasToString("[\"set: lost\"]");
        assertThat(diagnosis.get("suspect").asText()).isEqualTo("F2");
        assertThat(diagnosis.at("/touched/F2").asInt())
                .isEqualTo(result.get("lostWrites").asInt());
        assertThat(List.of(
                        String.join(" ", run.err()),
                        text,
                        Files.readString(folder.resolve("j.xml")),
                        Files.readString(folder.resolve("s.md")).replace("\\", ""),
                        Files.readString(folder.resolve("latest/report.html")),
                        ChaosRun.read(folder.resolve("latest")).explained()))
                .allSatisfy(output -> assertThat(output.replaceAll(" +", " "))
                        .contains(diagnosis.get("headline").asText(), "F2 cut the leader", "F2 touched"));
        assertThat(folder.resolve("j.xml"))
                .content()
                .contains("message=\"INVALID " + diagnosis.get("headline").asText());
        assertThat(text).contains("operation: add ", "Its log lines:");
        assertThat(json(ended(1, "analyze latest --json")).get("diagnosis")).isEqualTo(diagnosis);
    }

    @ParameterizedTest
    @CsvSource({"run, partition, 0", "run, kill, 1", "nightly, partition, 0", "nightly, kill, 1"})
    void a_mute_can_be_limited_to_the_kind_of_fault_that_explains_the_symptom(String command, String fault, int code)
            throws IOException {
        JsonNode result = json(ended(
                code,
                command + " --json " + file(LOSSY + ", known: {'set: lost': {reason: a, fault: " + fault + "}}")));

        assertThat(result.get("test").asText()).isEqualTo("one");
        assertThat(result.get("passed").asBoolean()).isEqualTo(code == 0);
        assertThat(result.get("muted").has("set: lost")).isEqualTo(code == 0);
    }

    @Test
    void a_race_that_needs_no_fault_is_neither_blamed_on_one_nor_muted_by_it() throws IOException {
        JsonNode result = json(
                ended(
                        1,
                        "run --json "
                                + file(
                                        "system: leaderless, workload: set, options: {sets: last-writer}, nodes: 3, rate: 100, time-limit: 12, faults: [kill], seed: 1, known: {'set: lost': {reason: a, fault: kill}}")));

        assertThat(result.get("diagnosis").hasNonNull("suspect")).isFalse();
        assertThat(result.at("/diagnosis/clues/0/detail").asText())
                .contains("ended well before the first fault")
                .doesNotContain("singles out");
    }

    @Test
    void repeated_tasks_lead_back_to_their_submission_and_a_leader_that_suspects_others_still_leads()
            throws IOException {
        JsonNode result = json(
                ended(
                        1,
                        "run --json --system single-leader --workload tasks -o bug=task-done-twice --faults pause,partition,kill --targets one,minority --rate 50 --time-limit 30 --seed 1"));

        assertThat(result.at("/diagnosis/suspect").asText()).isEqualTo("F2");
        assertThat(result.at("/diagnosis/incident/request/0").asText()).contains("submit");
        assertThat(RoleSpan.of(RunReader.read(new RunFolder(folder.resolve("latest"))), "n3"))
                .last()
                .extracting(RoleSpan::role)
                .isEqualTo("leader");
    }

    @Test
    void cycles_before_the_only_fault_clear_it() throws IOException {
        JsonNode result = json(
                ended(
                        1,
                        "run --json --system single-leader --workload append -o bug=reads-not-compared --time-limit 9 --fault-hold 4s --faults partition --seed 1"));

        assertThat(result.at("/diagnosis/clues/0/detail").asText()).contains("before any fault");
    }

    @Test
    void a_hunt_prints_its_findings_as_json() throws IOException {
        JsonNode result = json(
                ended(
                        1,
                        "hunt --json --seed=1 --rounds=6 --shrink-time=0 "
                                + file(
                                        "system: single-leader, workload: set, faults: [partition@leader], options: {replication: async}")));

        assertThat(result.at("/findings/0/diagnosis/headline").asText()).contains("lost");
    }

    @Test
    void the_result_of_a_run_with_many_long_causes_is_short() {
        List<String> lines = ended(
                        2,
                        "run --system single-leader --nodes 3 --rate 20 --time-limit 15s --faults partition --op-timeout 2ms --seed 1")
                .out();

        assertThat(lines.stream()
                        .dropWhile(line -> !line.startsWith("UNKNOWN"))
                        .takeWhile(line -> !line.startsWith("report:")))
                .hasSizeLessThanOrEqualTo(12)
                .anyMatch(line -> line.contains("--op-timeout"));
        assertThat(String.join("\n", ended(0, "report latest --text").out()))
                .as("the fault, and a line of each node, even if it logged nothing new")
                .contains(" s F1: ", " s n1: ", " s n2: ", " s n3: ");
    }
}
