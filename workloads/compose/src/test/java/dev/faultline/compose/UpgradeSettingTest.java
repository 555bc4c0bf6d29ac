package dev.faultline.compose;

import static dev.faultline.harness.system.version.StackVersion.NEW;
import static dev.faultline.harness.system.version.StackVersion.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.OtherVersion;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.file.VersionPair;
import dev.faultline.compose.service.Environment;
import dev.faultline.compose.service.MountPoint;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.service.Volumes;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.launch.ComposeInputs;
import dev.faultline.harness.support.JsonMappers;
import dev.faultline.harness.system.Origin;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.UpgradeChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeSettingTest {
    private static final String STACK = """
        name: shop
        services:
          api: {image: 'acme/api:1', expose: [80], scale: 2, volumes: ['files:/files', './a.conf:/a.conf:ro'], environment: [MODE=a]}
          web: {build: ., expose: [81]}
          db: {image: 'acme/db:1', expose: [82]}
        volumes: {files: }
        x-faultline:
          entry: web
          groups: {web: {calls: [api]}, api: {calls: [db]}, db: {}}
          client: [cat]
          upgrade: %s
        """;
    private static final String MIGRATION = "api: {depends_on: {migrate: {condition: service_completed_successfully}}},"
            + " migrate: {image: 'acme/migrate:2', depends_on: [db], volumes: ['files:/files']}";

    @TempDir
    Path folder;

    private Path write(String upgrade, String services) throws IOException {
        Files.writeString(folder.resolve("a.conf"), "one");
        Files.writeString(folder.resolve("same.conf"), "one");
        Files.writeString(folder.resolve("other.conf"), "two");
        Files.writeString(folder.resolve("next.yaml"), "services: {" + services + "}\n");
        return Files.writeString(folder.resolve("compose.yaml"), STACK.formatted(upgrade));
    }

    private static ComposeSystem.Described read(Path file, Map<String, String> environment) {
        return ComposeSystem.read(file, "compose.yaml", environment);
    }

    private static UpgradePlan plan(Path path, Map<String, String> environment, UpgradeChoice choice) {
        SourceFiles sources = SourceFiles.of(path, "compose.yaml", environment);
        ComposeFile written = ComposeFile.read(sources, environment);
        Optional<OtherVersion> other = OtherVersion.of(written, sources, environment);
        ComposeFile file = written.withoutUpgrade();
        FaultlineSection settings = FaultlineSection.of(file, SecretFinder.of(file, sources, other));
        return new StackVersions(
                        file,
                        sources,
                        other,
                        settings,
                        version -> StackStarter.of(version, settings, settings.ports(), Optional.empty()))
                .plan(choice);
    }

    private UpgradePlan plan(String upgrade, String services) throws IOException {
        return plan(write(upgrade, services), Map.of(), UpgradeChoice.AS_DECLARED);
    }

    private static Service service(UpgradePlan plan, String name, StackVersion version) {
        return plan.versions().service(name, version).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"to, acme/api:1, acme/api:2", "from, acme/api:2, acme/api:1"})
    void the_compose_file_is_the_other_version(String key, String old, String next) throws IOException {
        UpgradePlan plan = plan("{" + key + ": next.yaml}", "api: {image: 'acme/api:2'}");

        assertThat(List.of(plan.nameOf(OLD), plan.nameOf(NEW))).containsExactly(old, next);
    }

    @Test
    void versions_with_the_same_images_are_named_by_their_files() throws IOException {
        UpgradePlan plan = plan("{to: [next.yaml]}", "api: {command: serve}");

        assertThat(List.of(plan.nameOf(OLD), plan.nameOf(NEW))).containsExactly("compose.yaml", "next.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {to: next.yaml}                                      | true  | false
        {to: next.yaml, side-by-side: false, rollback: true} | false | true
        """)
    void replicas_must_work_side_by_side_by_default_but_a_rollback_need_not(
            String upgrade, boolean sideBySide, boolean rollback) throws IOException {
        HasTwoVersions system =
                (HasTwoVersions) read(write(upgrade, ""), Map.of()).system();

        assertThat(List.of(system.declaresUpgrade(), system.promisesSideBySide(), system.promisesRollback()))
                .containsExactly(true, sideBySide, rollback);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        next.yaml                        |                                        | must be {from: FILE} or {to: FILE}
        {rollback: true}                 |                                        | needs either from or to
        {from: next.yaml, to: next.yaml} |                                        | needs either from or to
        {to: gone.yaml}                  |                                        | upgrade.to: file not found
        {to: []}                         |                                        | must name an override file
        {to: next.yaml}                  | api: {scale: 3}                        | number of nodes of api from 2 to 3
        {to: next.yaml}                  | db: {profiles: [gone]}                 | number of nodes of db from 1 to 0
        {to: next.yaml}                  | db: {expose: !override [90]}           | removes the port 82 of db
        {to: next.yaml}                  | db: {hostname: other}                  | changes the host name
        {to: next.yaml}                  | db: {privileged: true}                 | add outside: [privileged]
        {to: next.yaml}                  | db: {imag: x}                          | next.yaml:1: services.db.imag
        {to: next.yaml}                  | "}\\nx-faultline: {entry: db"          | its file changes x-faultline
        """)
    void what_cannot_be_deployed_is_refused_in_one_line(String upgrade, String services, String problem)
            throws IOException {
        Path file = write(upgrade, services == null ? "" : services.replace("\\n", "\n"));

        assertThatThrownBy(() -> read(file, Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        api: {environment: {MODE: a}, depends_on: [db]}   |
        api: {volumes: ['./same.conf:/a.conf:ro']}        |
        api: {volumes: ['./other.conf:/a.conf:ro']}       | api
        api: {volumes: ['/cache']}                        | api
        api: {environment: {MODE: b}}                     | api
        db: {command: serve}                              | db
        web: {build: {args: [V=2]}}                       | web
        tool: {image: acme/tool}                          | tool
        tool: {image: acme/tool, scale: 0}                |
        """)
    void a_service_is_changed_by_what_reaches_its_container(String services, String changed) throws IOException {
        SourceFiles sources = SourceFiles.of(write("{to: next.yaml}", services), "compose.yaml", Map.of());

        assertThat(StackVersions.changedServices(sources, Map.of(), folder.resolve("next.yaml")))
                .isEqualTo(changed == null ? List.of() : List.of(changed));
    }

    @Test
    void a_second_build_gets_a_name_of_its_own_in_all_services_that_use_it() throws IOException {
        UpgradePlan plan = plan("{to: next.yaml}", "web: {build: {args: [V=2]}}, tool: {image: faultline/shop-web}");

        assertThat(service(plan, "web", OLD).image().name()).isEqualTo("faultline/shop-web");
        assertThat(service(plan, "web", NEW).image().name()).isEqualTo("faultline/shop-web-new");
        assertThat(service(plan, "tool", NEW).image().source())
                .isSameAs(service(plan, "web", NEW).image());
    }

    @Test
    void a_released_image_is_not_replaced_by_the_build_that_its_service_inherits() throws IOException {
        Service old = service(plan("{from: next.yaml}", "web: {image: 'acme/web:1'}"), "web", OLD);

        assertThat(old.image().name()).isEqualTo("acme/web:1");
        assertThat(old.image().attempts()).isEmpty();
    }

    @Test
    void a_new_job_comes_after_its_database_and_before_the_services_that_wait_for_it() throws IOException {
        DeploymentOrder order = plan("{to: next.yaml}", MIGRATION).order();

        assertThat(order.services()).containsExactly("db", "migrate", "api", "web");
        assertThat(order.services().stream().filter(order::isJob)).containsExactly("migrate");
        assertThat(order.dependsOn("api")).containsExactly("migrate");
    }

    @Test
    void a_volume_keeps_its_name_if_only_one_version_shares_it_between_services() throws IOException {
        VersionPair versions = plan("{to: next.yaml}", MIGRATION).versions();

        assertThat(versions.isDeclaredDifferently("api")).isFalse();
        Setting old = versions.old().top();
        Volumes volumes = new Volumes(old, ComposeFile.enabled(old, old.project()));
        MountPoint files = volumes.mounted(
                old.need("services").need("api").need("volumes").items().get(0));
        assertThat(volumes.name(files, "n1")).isEqualTo("n1.files");
        volumes.sharedWith(
                versions.next().top(), ComposeFile.enabled(versions.next().top(), old.project()));
        assertThat(volumes.name(files, "n1")).isEqualTo("all.files");
    }

    @Test
    void the_option_gives_its_image_to_the_chosen_services_without_the_setting() throws IOException {
        Path file = write("", "");
        UpgradePlan plan = plan(file, Map.of(), new UpgradeChoice("acme/web:2", Set.of("web")));

        assertThat(plan.versions().names().stream().filter(plan.versions()::isDeclaredDifferently))
                .containsExactly("web");
        assertThat(service(plan, "web", NEW).image().attempts()).isEmpty();
        assertThat(plan.nameOf(NEW)).isEqualTo("acme/web:2");
        assertThatThrownBy(() -> plan(file, Map.of(), UpgradeChoice.AS_DECLARED))
                .hasMessageContaining("x-faultline.upgrade");
    }

    @Test
    void the_option_also_switches_a_job_that_runs_the_same_image() throws IOException {
        Path file = write(
                "{to: next.yaml}", MIGRATION.replace("acme/migrate:2", "acme/api:1") + ", tool: {image: 'acme/api:1'}");

        UpgradePlan plan = plan(file, Map.of(), new UpgradeChoice("acme/api:2", Set.of("api")));

        assertThat(service(plan, "migrate", NEW).image().name()).isEqualTo("acme/api:2");
        assertThat(service(plan, "tool", NEW).image().name()).isEqualTo("acme/api:1");
    }

    @Test
    void a_file_of_variables_is_no_version() throws IOException {
        Files.writeString(folder.resolve("next.env"), "TAG=2");
        Path file = write("{to: next.env}", "");

        assertThatThrownBy(() -> read(file, Map.of())).hasMessageContaining("not a file of variables");
    }

    @Test
    void a_grace_period_of_zero_needs_no_unit() throws IOException {
        Service api = service(plan("{to: next.yaml}", "api: {stop_grace_period: '0'}"), "api", NEW);

        assertThat(api.at().need("stop_grace_period").duration()).isZero();
    }

    @Test
    void a_directory_that_both_versions_mount_is_known() throws IOException {
        Path file = write("{to: next.yaml}", "api: {volumes: ['.:/new']}");
        Files.writeString(file, Files.readString(file).replace("'files:/files'", "'.:/app'"));

        assertThat(plan(file, Map.of(), UpgradeChoice.AS_DECLARED).versions().sharedDirectories("api"))
                .containsExactly("/app");
    }

    @Test
    void a_stored_run_has_the_other_version_without_its_secrets_and_repeats_it() throws IOException {
        Map<String, String> shell = Map.of("TAG", "2.0.1-rc7x", "LOGIN", "Zq81-hidden-kw93");
        Path file = write(
                "{to: next.yaml, rollback: true}",
                "api: {image: 'acme/api:${TAG}', volumes: ['./other.conf:/a.conf:ro'],"
                        + " environment: {MODE: !reset null, DB_PASSWORD: Lt55-written-pp02, API_TOKEN: '${LOGIN}'}}");

        Origin origin = read(file, shell).system().origin().orElseThrow();
        ComposeInputs inputs = JsonMappers.JSON
                .readerFor(ComposeInputs.class)
                .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .readValue(origin.files().get("inputs.json"));

        assertThat(List.of(origin.text(), inputs.compose()))
                .allSatisfy(
                        text -> assertThat(text).contains("acme/api:2.0.1-rc7x").doesNotContain("Lt55", "Zq81"));
        assertThat(Secrets.mask("it is Lt55-written-pp02")).doesNotContain("Lt55");
        assertThat(origin.variables().values()).containsEntry("TAG", "2.0.1-rc7x");
        assertThat(origin.variables().secret()).containsExactly("LOGIN");
        assertThat(inputs.paths()).contains("./other.conf").doesNotContain("./next.yaml");
        assertThat(inputs.sources()).contains("./next.yaml");

        Files.delete(folder.resolve("next.yaml"));
        Files.writeString(file, inputs.compose());
        Map<String, String> recipient = new HashMap<>();
        inputs.secrets().forEach(name -> recipient.put(name, "value-of-" + name));
        assertThat(((HasTwoVersions) read(file, recipient).system()).promisesRollback())
                .isTrue();
        UpgradePlan repeated = plan(file, recipient, UpgradeChoice.AS_DECLARED);
        assertThat(repeated.versions().names().stream().filter(repeated.versions()::isDeclaredDifferently))
                .containsExactly("api");
        assertThat(Environment.variables(service(repeated, "api", NEW).at()))
                .containsOnlyKeys("DB_PASSWORD", "API_TOKEN")
                .containsEntry("API_TOKEN", "value-of-LOGIN");
    }
}
