package dev.faultline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.architecture.Manual;
import dev.faultline.compose.ComposeSystem;
import dev.faultline.kubernetes.system.SystemDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

class SettingsSchemaTest {
    private static final String SERVICES = "services: {db: {image: db, expose: [80]}}\n";
    private static final String CLIENT = "client: 'redis://{host}:{port}'";
    private static final Set<String> ONLY_KUBERNETES = Set.of("service", "reset", "pods");

    /** Settings that have every mapping with fixed keys. Each {@code @} marks one, and the test puts an unknown key there. */
    private static final List<String> MAPPINGS = List.of(
            "@ " + CLIENT,
            CLIENT + ", groups: {db: {@}}",
            CLIENT + ", tls: {@}",
            CLIENT + ", rebuild: {@}",
            CLIENT + ", tests: {one: {@ faults: [kill], rapid: true, env: {A: 1}}}",
            "load: {users: {@ run: {@ local: ls}}}, checks: {rule: {@ in: db, run: ls}}",
            CLIENT + ", certificates: {@ cert-file: /c, reload: {@ signal: HUP}}",
            CLIENT + ", once: {@ command: ls}, leader: {@ url: 'http://{host}:80/'}",
            CLIENT + ", actions: {act: {@ type: fault, run: {@ local: ls}}}",
            CLIENT + ", backup: {@ take: ls, restore: ls}, monitoring: {@ scrape: 80}, guarantees: {@}",
            CLIENT + ", upgrade: {@ to: next.yaml}",
            CLIENT + ", assertions: {@ in: db}, logs: {@ fatal: a}",
            "client: {@ probe: {@ request: GET /}, unique-ids: {@ request: POST /}}",
            "client: {login: {@ request: POST /, capture: {token: /token}}, probe: 'GET /{token}'}",
            "client: {set: {@ add: {@ request: 'PUT /{value}'}, read: {@ request: GET /}}}",
            "client: {setup: {@ request: POST /}, set: {add: 'PUT /{value}', fetch: {@ request: 'GET /{value}'},"
                    + " effects: {mails: {@ request: GET /}}}}",
            "client: {register: {@ read: {@ request: 'GET /{key}', absent: 404},"
                    + " write: {@ request: 'PUT /{key}/{value}'},"
                    + " cas: {@ request: 'PUT /{key}/{old}/{value}', rejected: 409}}}",
            "client: {journey: {@ steps: [{@ request: POST /}, GET /]}}",
            "client: {counter: {@ add: {@ request: 'POST /{key}'}, read: {@ request: 'GET /{key}'}}}",
            "client: {bank: {@ open: {@ request: 'POST / {balances}'}, read: {@ request: GET /},"
                    + " transfer: {@ request: 'POST /{from}/{to}/{amount}', rejected: 409}}}",
            "client: {queue: {@ enqueue: {@ request: 'PUT /{key}/{value}'},"
                    + " dequeue: {@ request: 'POST /{key}', absent: 404}}}");

    @TempDir
    Path directory;

    @Test
    void the_reference_page_is_current() throws IOException {
        Manual.assertRecorded(Manual.TOP.resolve("docs/reference/x-faultline.md"), SettingsPage.markdown());
    }

    @Test
    void the_schema_and_the_parsers_know_the_same_keys_in_every_mapping() throws IOException {
        List<JsonNode> compared = new ArrayList<>();
        for (String marked : MAPPINGS) {
            assertThat(Schema.accepts(yaml(compose(marked.replace("@", "")))))
                    .as(marked)
                    .isTrue();
            for (int at = marked.indexOf('@'); at >= 0; at = marked.indexOf('@', at + 1)) {
                String file =
                        compose((marked.substring(0, at) + "unknown: 1," + marked.substring(at + 1)).replace("@", ""));
                JsonNode mapping = around(Schema.SETTINGS, yaml(file).get("x-faultline"));
                Set<String> keys = keys(mapping);
                keys.removeAll(mapping.equals(Schema.SETTINGS) ? ONLY_KUBERNETES : Set.of());

                assertThat(Schema.accepts(yaml(file))).as(file).isFalse();
                assertThat(keysOfParser(file)).as(file).isEqualTo(keys);
                compared.add(mapping);
            }
        }
        JsonNode secret = Schema.ROOT.at("/$defs/secret");
        Set<String> ofSecrets = keysOfParser(compose(CLIENT + ", password: {unknown: 1}"));
        ofSecrets.addAll(keysOfParser(compose(CLIENT + ", password: {file: a, unknown: 1}")));
        assertThat(ofSecrets).isEqualTo(keys(secret));
        compared.add(secret);
        JsonNode pods = Schema.SETTINGS.at("/properties/pods/additionalProperties");
        Path selecting = Files.writeString(directory.resolve("faultline.yaml"), "pods: {db: {unknown: 1}}");
        assertThat(keysIn(catchIllegalArgumentException(() -> onKubernetes(selecting))))
                .isEqualTo(keys(pods));
        compared.add(pods);
        compared.add(effectOfJourney());
        assertThat(compared)
                .as("MAPPINGS has every mapping")
                .containsAll(closed(Schema.ROOT).toList());
    }

    /** A request and a command have different keys. */
    private JsonNode effectOfJourney() {
        String client = "client: {journey: {steps: [POST /, GET /], effects: {mails: {unknown: 1, in: db, %s}}}}";
        Set<String> keys = keysOfParser(compose(client.formatted("request: GET /")));
        keys.addAll(keysOfParser(compose(client.formatted("run: ls"))));
        JsonNode effect = Schema.ROOT.at("/$defs/journey-effect");
        assertThat(keys).isEqualTo(keys(effect));
        return effect;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service: db                     | true
            reset: none                     | true
            certificates: {cert-file: /c}   | false
            backup: {take: ls, restore: ls} | false
            monitoring: {scrape: 80}        | false
            assertions: [db]                | false
            """)
    void a_setting_of_only_one_kind_of_file_is_rejected_in_the_other(String setting, boolean ofKubernetes)
            throws IOException {
        String settings = "{" + CLIENT + ", port: 80, " + setting + "}";
        String compose = SERVICES + "x-faultline: " + settings;
        Path file = Files.writeString(directory.resolve("faultline.yaml"), settings);
        Runnable onKubernetes = () -> onKubernetes(file);

        assertThat(Schema.accepts(yaml(settings))).isEqualTo(ofKubernetes);
        assertThat(Schema.accepts(yaml(compose))).isEqualTo(!ofKubernetes);
        if (ofKubernetes) {
            onKubernetes.run();
            assertThatThrownBy(() -> parse(compose)).hasMessageContaining("no setting");
        } else {
            parse(compose);
            assertThatThrownBy(onKubernetes::run).hasMessageContaining("only in Compose files");
        }
    }

    @ParameterizedTest
    @CsvSource({"expect, invalid, green", "time-limit, 1m30s, soon", "rapid, yes, maybe", "options, {a: 1}, a"})
    void a_key_of_a_test_has_its_option_s_description_and_values(String key, String right, String wrong) {
        assertThat(Schema.SETTINGS
                        .at("/properties/tests/additionalProperties/properties/" + key + "/description")
                        .asText())
                .isNotBlank()
                .doesNotContain("DEFAULT-VALUE");
        assertThat(Schema.accepts(yaml("tests: {a: {" + key + ": " + right + "}}")))
                .isTrue();
        assertThat(Schema.accepts(yaml("tests: {a: {" + key + ": " + wrong + "}}")))
                .isFalse();
    }

    /** Java accepts such a brace, but JavaScript's Unicode mode, which Ajv uses, does not. */
    @Test
    void no_pattern_has_an_unescaped_brace() {
        assertThat(Schema.ROOT.findValuesAsText("pattern"))
                .isNotEmpty()
                .noneMatch(pattern ->
                        pattern.replaceAll("\\\\.|\\[.*?]|\\{[\\d,]+}", "").matches(".*[{}].*"));
    }

    @Test
    void every_reference_has_its_target() {
        assertThat(Schema.ROOT.findValuesAsText("$ref"))
                .isNotEmpty()
                .noneMatch(reference -> Schema.ROOT.at(reference.substring(1)).isMissingNode());
    }

    static List<Path> examples() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String folder : List.of(
                "docs/examples", "workloads/src/it", "workloads/published-bugs", "workloads/compose/src/main")) {
            try (Stream<Path> all = Files.walk(Manual.TOP.resolve(folder))) {
                all.filter(file -> file.toString().endsWith(".yaml"))
                        .filter(file -> file.endsWith("faultline.yaml")
                                || Manual.text(file).contains("\nx-faultline:"))
                        .forEach(files::add);
            }
        }
        assertThat(files).contains(Manual.TOP.resolve("workloads/src/it/kubernetes/shop/faultline.yaml"));
        return files;
    }

    @ParameterizedTest
    @MethodSource("examples")
    void every_example_file_is_valid(Path file) {
        assertThat(Schema.accepts(yaml(Manual.text(file)))).as("%s", file).isTrue();
    }

    private static String compose(String settings) {
        return SERVICES + "x-faultline: {" + settings + "}";
    }

    private static JsonNode yaml(String text) {
        Load load = new Load(LoadSettings.builder().setSchema(new CoreSchema()).build());
        String withoutTags = text.replaceAll(".*: !reset .*| !override", "");
        return new ObjectMapper().valueToTree(load.loadFromString(withoutTags));
    }

    private void parse(String compose) throws IOException {
        ComposeSystem.read(Files.writeString(directory.resolve("compose.yaml"), compose), "compose.yaml", Map.of());
    }

    /** The parsers list the keys that they know when they reject another. */
    private Set<String> keysOfParser(String compose) {
        IllegalArgumentException rejection = catchIllegalArgumentException(() -> parse(compose));
        return keysIn(rejection);
    }

    private static void onKubernetes(Path settings) {
        SystemDescription.ofFiles(
                Path.of("src/it/kubernetes/etcd"), List.of(), List.of(), Optional.of(settings), Map.of());
    }

    private static Set<String> keysIn(IllegalArgumentException rejection) {
        assertThat(rejection).hasMessageContaining("no setting \"unknown\"");
        String list = String.valueOf(rejection.getMessage()).replaceFirst(".*\\((.*)\\)", "$1");
        return new TreeSet<>(List.of(list.split(", ", -1)));
    }

    private static Set<String> keys(JsonNode mapping) {
        return mapping.get("properties")
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The schema of the mapping that has the unknown key. */
    private static JsonNode around(JsonNode reference, JsonNode value) {
        JsonNode schema = Schema.resolved(reference);
        if (value.isArray()) {
            return around(schema.get("items"), value.findParent("unknown"));
        }
        JsonNode mapping = Stream.concat(Stream.of(schema), schema.path("oneOf").valueStream())
                .map(Schema::resolved)
                .filter(form -> form.has("additionalProperties"))
                .findFirst()
                .orElseThrow();
        return value.propertyStream()
                .filter(entry -> entry.getValue().findParent("unknown") != null)
                .findFirst()
                .map(entry -> around(
                        mapping.has("properties")
                                ? mapping.get("properties").required(entry.getKey())
                                : mapping.get("additionalProperties"),
                        entry.getValue()))
                .orElse(mapping);
    }

    /** All schemas of mappings with fixed keys. */
    private static Stream<JsonNode> closed(JsonNode schema) {
        return Stream.concat(
                Stream.of(schema).filter(one -> one.path("additionalProperties").isBoolean()),
                schema.valueStream().flatMap(SettingsSchemaTest::closed));
    }
}
