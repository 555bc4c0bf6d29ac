package dev.faultline.suites;

import static dev.faultline.harness.system.version.StackVersion.NEW;
import static dev.faultline.harness.system.version.StackVersion.OLD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.faultline.compose.ComposeSystem;
import dev.faultline.docker.DockerSource;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.docker.DockerProvider;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.cluster.fence.FencesClusters;
import dev.faultline.harness.cluster.fence.OutsideAccess;
import dev.faultline.harness.fault.kind.disk.NodeDisk;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.support.files.UncheckedIo;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.version.ContainerProof;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.UpgradeChoice;
import dev.faultline.harness.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the containers of a Compose stack that has two versions. Each test has containers of its own in one cluster. */
@ExtendWith(Containers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ComposeVersionsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String DOCKERFILE = """
        FROM %s
        ARG RELEASE=1
        RUN echo $RELEASE > /release
        VOLUME /of-image
        """;
    private static final String STACK = """
        name: two-versions
        services:
          app:
            build: .
            scale: 2
            init: true
            command: [sh, -c, 'echo release $$(cat /release); exec sleep infinity']
            healthcheck: {test: [CMD, grep, '1', /release]}
            volumes: ['named:/named', /anonymous, './folder:/folder', './file.txt:/file.txt']
          cache:
            image: &base %s
            init: true
            command: [sh, -c, 'echo size $$SIZE >> /anonymous/sizes; cat /anonymous/sizes; exec sleep infinity']
            environment: {SIZE: 1}
            volumes: [/anonymous]
          same: {image: *base, init: true, command: [sleep, infinity]}
          assets: {image: *base, command: [echo, collected]}
        volumes: {named: }
        x-faultline: {nodes: app, port: 8000, data: /disk, client: [cat], once: ls, upgrade: {to: next.yaml}}
        """;
    private static final String NEXT = """
        services:
          app:
            build: {args: {RELEASE: 2}}
            healthcheck: {test: [CMD, grep, '2', /release]}
            depends_on: {migrate: {condition: service_completed_successfully}}
          cache: {environment: {SIZE: 2}}
          migrate: {image: faultline/two-versions-app, command: [sh, -c, 'echo migrated to $$(cat /release)']}
        """;
    private static final String LISTEN =
            "exec perl -MIO::Socket -e \"my \\$$s = IO::Socket::INET->new(LocalPort => 8000, Listen => 1, ReuseAddr => 1); sleep\"";
    private static final String FILES = "/named/x /anonymous/x /of-image/x /folder/x /file.txt /disk/x";

    private SystemUnderTest system;
    private Options options;
    private Cluster cluster;
    private Guests guests;
    private Deployment deployment;
    private List<String> volumesBefore;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Dockerfile"), DOCKERFILE.formatted(Containers.baseImage()));
        Files.writeString(Files.createDirectory(folder.resolve("folder")).resolve("x"), "first\n");
        Files.writeString(folder.resolve("file.txt"), "first\n");
        Files.writeString(folder.resolve("next.yaml"), NEXT);
        Path file = Files.writeString(
                folder.resolve("compose.yaml"),
                STACK.formatted(Containers.baseImage())
                        .replace("/release); exec sleep infinity", "/release); " + LISTEN));
        system = ComposeSystem.of(file.toString());
        options = Options.resolve(system.options(), Map.of());
        HasTwoVersions versions = (HasTwoVersions) system;
        versions.makeImages(UpgradeChoice.AS_DECLARED, line -> {});
        FencesClusters docker = (FencesClusters) new DockerSource()
                .ready(Optional.empty(), new Console(System.out, false))
                .withHosts(system::hostSettings)
                .withMembers(node -> system.topology(List.of(node)).member(node));
        volumesBefore = volumes();
        cluster = docker.fenced(OutsideAccess.NONE).withFailingDisks().provide("two-versions", 2, system.ports());
        guests = Guests.of(cluster);
        deployment = versions.beginOnOld(cluster, UpgradeChoice.AS_DECLARED, Clock.system());
        NodeDisk.mount(cluster, system);
        cluster.each(cluster.nodes(), node -> system.start(node, cluster, options, true));
        eventually(() -> system.recovered(cluster, PATIENCE).isEmpty());
        eventually(() -> container("assets").exitCode().isPresent());
        deployment.noteCompletedServices();
    }

    @AfterAll
    void no_volume_is_left_behind() {
        if (cluster != null) {
            cluster.close();
            assertThat(volumes()).isSubsetOf(volumesBefore);
        }
    }

    private static List<String> volumes() {
        return DockerProvider.client().listVolumesCmd().exec().getVolumes().stream()
                .map(volume -> volume.getName())
                .toList();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(PATIENCE).until(condition);
    }

    private DeployedContainer container(String name) {
        return deployment.services().stream()
                .flatMap(service -> service.containers().stream())
                .filter(container -> container.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void deploy(DeployedContainer container, StackVersion version) {
        container.stop();
        container.replace(version);
        assertThat(container.exitCode()).isEmpty();
        container.start();
        eventually(container::isReady);
    }

    private String on(Node node, String script) {
        Shell.Result result = guests.exec(node, PATIENCE, List.of("sh", "-c", script));
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out();
    }

    @Test
    void the_services_of_both_versions_are_listed_in_their_order() {
        assertThat(deployment.services())
                .map(service -> service.name() + " " + service.isJob() + " " + service.isChanged())
                .containsExactly(
                        "assets true false",
                        "migrate true true",
                        "app false true",
                        "cache false true",
                        "same false false");
    }

    @Test
    void what_the_deployment_does_not_change_or_repeat_is_named() {
        assertThat(deployment.leftOut())
                .map(phrase -> phrase.replaceFirst(" \\(.*", ""))
                .containsExactly(
                        "the command of x-faultline.once on the new version",
                        "a change of /folder in app",
                        "the job assets on the new version");
    }

    @Test
    void a_node_keeps_its_data_and_its_log_through_an_upgrade_and_a_rollback() throws IOException {
        DeployedContainer app = container("app");
        Node node = app.node().orElseThrow();
        on(node, "echo kept | tee /outside " + FILES);
        ContainerProof old = app.proof().orElseThrow();
        List<String> followed = new CopyOnWriteArrayList<>();
        Runnable unfollow = guests.followLog(node, followed::add);
        assertThatThrownBy(() -> app.replace(NEW)).hasMessageContaining("while it runs");

        deploy(app, NEW);

        assertThat(on(node, "cat " + FILES + "; test ! -e /outside")).isEqualTo("kept\n".repeat(6));
        assertThat(app.proof().orElseThrow().mismatch()).isEmpty();
        assertThat(app.proof().orElseThrow().imageId()).isNotEqualTo(old.imageId());
        assertThat(app.lastLines()).containsExactly("release 2");
        eventually(() -> followed.contains("release 2"));
        unfollow.run();

        app.kill();
        system.start(node, cluster, options, false);
        eventually(() -> system.ready(node));
        deploy(app, OLD);

        assertThat(on(node, "cat " + FILES)).isEqualTo("kept\n".repeat(6));
        assertThat(app.proof().orElseThrow().settingsDigest()).isEqualTo(old.settingsDigest());
        assertThat(log(node, 100)).isEqualTo("release 1\nrelease 2\nrelease 2\nrelease 1\n");
        assertThat(log(node, 2)).isEqualTo("release 2\nrelease 1\n");
        assertThat(cluster.environment().get("replaced.1.n1")).startsWith(old.imageId());
        assertThat(cluster.environment().get("container.n1")).endsWith("(faultline/two-versions-app-new)");
        assertThat(deployment.timeline().changes())
                .filteredOn(change -> "n1".equals(change.node()))
                .map(change -> change.isNew())
                .containsExactly(false, true, false);
    }

    private String log(Node node, int lines) throws IOException {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        guests.copyLog(node, lines, log);
        return log.toString(UTF_8);
    }

    @Test
    void a_replacement_by_the_same_version_gives_a_fresh_container() {
        DeployedContainer app = container("app-2");
        Node node = app.node().orElseThrow();
        on(node, "touch /outside");
        ContainerProof before = app.proof().orElseThrow();

        deploy(app, OLD);

        assertThat(on(node, "ls /outside /release 2>/dev/null || true")).isEqualTo("/release\n");
        assertThat(app.proof().orElseThrow().containerId()).isNotEqualTo(before.containerId());
    }

    @Test
    void a_job_that_only_the_new_version_has_runs_at_each_start() {
        DeployedContainer job = container("migrate");
        assertThat(guests.neighbours()).doesNotContain("migrate");
        assertThatThrownBy(job::start).hasMessage("the old version has no migrate");

        deploy(job, NEW);
        job.start();
        eventually(job::isReady);

        assertThat(job.lastLines()).endsWith("migrated to 2");
        assertThat(neighbourLog("migrate")).isEqualTo("migrated to 2\n".repeat(2));
        job.replace(OLD);
        assertThat(job.exists()).isFalse();
    }

    @Test
    void a_service_that_is_no_node_keeps_its_address_its_volume_and_its_log() {
        DeployedContainer cache = container("cache");
        String address = guests.address("cache").orElseThrow();
        ContainerProof old = cache.proof().orElseThrow();

        deploy(cache, NEW);

        assertThat(guests.address("cache")).contains(address);
        assertThat(on(cluster.node("n1"), "getent hosts cache")).startsWith(address);
        assertThat(cache.proof().orElseThrow().settingsDigest()).isNotEqualTo(old.settingsDigest());
        assertThat(DockerProvider.client()
                        .inspectContainerCmd(cache.proof().orElseThrow().containerId())
                        .exec()
                        .getConfig()
                        .getLabels())
                .as("the anonymous volumes that a sweep must remove")
                .containsKey("dev.faultline.volumes");
        eventually(() -> neighbourLog("cache").equals("size 1\nsize 1\nsize 2\n"));
    }

    private String neighbourLog(String name) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        UncheckedIo.run(() -> guests.copyLog(name, 100, log));
        return log.toString(UTF_8);
    }
}
