package dev.faultline.nodeimage.provision;

import static dev.faultline.nodeimage.provision.ScriptedMachine.fails;
import static dev.faultline.nodeimage.provision.ScriptedMachine.says;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImagesTest {

    private static final String LAYERS = "[sha256:1 sha256:2]";
    private static final String PUBLIC_BASE = "debian:bookworm-slim";
    private static final String PUBLIC_TOXIPROXY = "ghcr.io/shopify/toxiproxy:2.12.0";

    @TempDir
    private Path home;

    private final ScriptedMachine machine = new ScriptedMachine();
    private final List<Step> steps = new ArrayList<>();

    /** An engine without images, a registry that does not answer, and every tool that can make up for it. */
    @BeforeEach
    void anEngineAndTools() {
        machine.on("docker version", says("20.10.24"))
                .on("docker image inspect", fails("Error: No such image"))
                .on("docker pull", fails("no such host"))
                .on("mmdebstrap", says(""))
                .on("docker build --tag faultline/base", () -> appears(BaseImage.ours()))
                .on("docker build --tag faultline/node", () -> appears(nodeImage()))
                .on("docker tag", this::named)
                .on("docker build --tag faultline/toxiproxy", () -> appears(ToxiproxyImage.ours()))
                .on("go version", says("go version go1.26.8 linux/amd64"))
                .on("go -C", says(""))
                .on("docker run", says("etcd Version: 3.4.23\nGit SHA: none\n"));
    }

    private CommandResult appears(String image) {
        machine.on("docker image inspect --format {{.Id}} " + image, says("sha256:" + image + "\n"));
        machine.on("docker image inspect --format {{.RootFS.Layers}} " + image, says(LAYERS));
        return says("");
    }

    private CommandResult named() {
        String[] words = machine.lines().get(machine.lines().size() - 1).split(" ");
        machine.on("docker image inspect --format {{.Id}} " + words[3], says("sha256:" + words[2] + "\n"));
        return says("");
    }

    private static String nodeImage() {
        return "faultline/node:" + NodeImage.CONTEXT.hash(BaseImage.ours() + LAYERS);
    }

    private Images provision() {
        return new Provisioner(machine, new CacheFolder(home)).provision(steps::add);
    }

    @Test
    void without_a_registry_every_image_is_made_here() {
        Images images = provision();

        assertThat(images.node()).isEqualTo(nodeImage());
        assertThat(images.toxiproxy()).isEqualTo(ToxiproxyImage.ours());
        assertThat(images.ids()).containsOnlyKeys(BaseImage.ours(), nodeImage(), ToxiproxyImage.ours());
        assertThat(images.etcdVersion()).isEqualTo("3.4.23");
        assertThat(images.ryuk()).isFalse();
        assertThat(steps).extracting(Step::name).containsExactly("engine", "base", "node", "toxiproxy");
    }

    @Test
    void examples_find_etcd_by_a_name_that_stays() {
        provision();
        assertThat(machine.lines()).containsOnlyOnce("docker tag " + nodeImage() + " faultline/etcd");
        assertThat(new ImageStore(machine).id("faultline/etcd")).contains("sha256:" + nodeImage());
    }

    @Test
    void a_second_time_nothing_is_pulled_built_or_run() {
        provision();
        machine.commands.clear();
        steps.clear();

        provision();

        assertThat(steps).allMatch(Step::cached);
        assertThat(machine.lines())
                .as("only questions")
                .allMatch(line -> line.matches("docker (--version|version .*|info .*|image inspect .*)"));
    }

    @Test
    void with_a_registry_public_images_are_pulled_and_only_the_node_is_built() {
        for (String image : List.of(PUBLIC_BASE, PUBLIC_TOXIPROXY)) {
            machine.on("docker pull " + image, () -> appears(image));
        }
        String node = "faultline/node:" + NodeImage.CONTEXT.hash(PUBLIC_BASE + LAYERS);
        machine.on("docker build --tag faultline/node", () -> appears(node));

        Images images = provision();

        assertThat(images.toxiproxy()).isEqualTo(PUBLIC_TOXIPROXY);
        assertThat(images.ids()).containsOnlyKeys(PUBLIC_BASE, node, PUBLIC_TOXIPROXY);
        assertThat(machine.lines())
                .as("what takes away clusters that were to be left running")
                .noneMatch(line -> line.contains("ryuk"));
        assertThat(machine.lines()).noneMatch(line -> line.startsWith("mmdebstrap") || line.startsWith("go"));
    }

    @Test
    void the_image_of_a_system_is_built_on_the_node_image_when_it_is_asked_for_and_only_then() {
        assertThat(provision().systems()).isEmpty();
        assertThat(machine.lines()).noneMatch(line -> line.contains("alpha"));
        String alpha = SystemImage.nameOf("alpha", nodeImage() + LAYERS);
        machine.on("docker build --tag faultline/node-alpha", () -> appears(alpha));
        steps.clear();

        Images images = new Provisioner(machine, new CacheFolder(home)).provision(steps::add, List.of("alpha"));

        assertThat(images.node(Optional.of("alpha"))).isEqualTo(alpha).startsWith("faultline/node-alpha:");
        assertThat(images.node(Optional.empty())).isEqualTo(nodeImage());
        assertThat(images.ids()).containsEntry(alpha, "sha256:" + alpha);
        assertThat(machine.lines())
                .anyMatch(line ->
                        line.startsWith("docker build --tag " + alpha + " --build-arg BASE=" + nodeImage() + " "));
        assertThat(steps)
                .filteredOn(step -> !step.cached())
                .extracting(Step::name)
                .containsExactly("node-alpha");
    }

    @Test
    void a_run_that_has_its_images_starts_while_that_of_another_system_is_built() {
        List<Images> meanwhile = new ArrayList<>();
        machine.on("docker build --tag faultline/node-alpha", () -> {
            meanwhile.add(CompletableFuture.supplyAsync(this::provision)
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join());
            return appears(SystemImage.nameOf("alpha", nodeImage() + LAYERS));
        });

        new Provisioner(machine, new CacheFolder(home)).provision(steps::add, List.of("alpha"));

        assertThat(meanwhile).extracting(images -> images.node()).containsExactly(nodeImage());
    }

    @Test
    void an_image_on_top_of_another_systems_is_built_on_that() {
        provision();
        String alpha = SystemImage.nameOf("alpha", nodeImage() + LAYERS);
        String beta = SystemImage.nameOf("beta", alpha + LAYERS);
        machine.on("mvn", () -> new CommandResult(0, "", ""));
        machine.on("docker build --tag " + alpha, () -> appears(alpha));
        machine.on("docker build --tag " + beta + " --build-arg BASE=" + alpha, () -> appears(beta));

        Images images = new Provisioner(machine, new CacheFolder(home)).provision(steps::add, List.of("beta"));

        assertThat(images.node(Optional.of("beta"))).isEqualTo(beta);
    }

    @Test
    void the_name_of_a_systems_image_changes_with_the_node_image_below_it() {
        assertThat(SystemImage.nameOf("alpha", "sha256:a"))
                .isEqualTo(SystemImage.nameOf("alpha", "sha256:a"))
                .isNotEqualTo(SystemImage.nameOf("alpha", "sha256:b"));
    }

    @Test
    void a_system_without_an_image_is_refused_naming_those_that_have_one() {
        assertThatThrownBy(
                        () -> new Provisioner(machine, new CacheFolder(home)).provision(steps::add, List.of("alhpa")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"alhpa\"")
                .hasMessageContaining("alpha");
    }

    @Test
    void a_registry_that_did_not_answer_is_not_asked_again() {
        ImageStore docker = new ImageStore(machine);

        assertThat(docker.pull("debian:bookworm-slim")).isPresent();
        assertThat(docker.pull("testcontainers/ryuk:0.14.0"))
                .contains("testcontainers/ryuk:0.14.0 cannot be pulled (no such host)");
        assertThat(docker.pull(PUBLIC_TOXIPROXY)).isPresent();

        assertThat(machine.lines())
                .containsExactly("docker pull debian:bookworm-slim", "docker pull " + PUBLIC_TOXIPROXY);
    }

    @Test
    void the_registry_is_read_from_an_images_name() {
        assertThat(ImageStore.registryOf("debian:bookworm-slim")).isEqualTo("docker.io");
        assertThat(ImageStore.registryOf("testcontainers/ryuk:0.14.0")).isEqualTo("docker.io");
        assertThat(ImageStore.registryOf("ghcr.io/shopify/toxiproxy")).isEqualTo("ghcr.io");
        assertThat(ImageStore.registryOf("localhost/a")).isEqualTo("localhost");
        assertThat(ImageStore.registryOf("mirror:5000/a/b")).isEqualTo("mirror:5000");
    }

    @Test
    void a_failed_pull_keeps_its_reason_when_the_fallback_fails_too() {
        machine.on("docker pull", fails("toomanyrequests")).on("mmdebstrap --variant", fails("E: no mirror"));

        assertThatThrownBy(this::provision)
                .hasMessageStartingWith(
                        "debian:bookworm-slim cannot be pulled (toomanyrequests), and building a Debian")
                .hasMessageEndingWith("code 1\n  E: no mirror");
    }

    @Test
    void toxiproxy_is_built_for_the_engine_whatever_this_machine_is() {
        machine.on("docker version --format {{.Server.Arch}}", says("arm64\n"));
        provision();
        assertThat(machine.commands)
                .filteredOn(command -> command.toString().contains("/cmd/server"))
                .singleElement()
                .satisfies(go -> assertThat(go.environment())
                        .containsEntry("GOOS", "linux")
                        .containsEntry("GOARCH", "arm64"));
    }

    @Test
    void a_failing_build_is_told_with_its_last_lines() {
        machine.on(
                "docker build --tag faultline/node",
                new CommandResult(100, "Step 1\n\n", "E: Unable to locate package etcd\n"));

        assertThatThrownBy(this::provision)
                .isInstanceOfSatisfying(
                        ProvisioningException.class,
                        e -> assertThat(e.output()).containsExactly("Step 1", "E: Unable to locate package etcd"))
                .hasMessageStartingWith("building faultline/node:")
                .hasMessageEndingWith("failed\n  Step 1\n  E: Unable to locate package etcd");
    }

    @Test
    void a_missing_go_is_said_in_one_line() {
        machine.on("go version", says("go version go1.19.8 linux/amd64"));

        assertThatThrownBy(this::provision)
                .hasMessage(
                        "ghcr.io/shopify/toxiproxy:2.12.0 cannot be pulled (no such host), and building it needs Go 1.23 or newer,"
                                + " on the PATH or in /usr/local/go: install it from https://go.dev/dl");
    }

    @Test
    void a_go_outside_the_path_is_found() {
        machine.on("go version", fails("")).on("/usr/local/go/bin/go", says("go version go1.23.0 linux/amd64"));

        assertThat(provision().toxiproxy()).isEqualTo(ToxiproxyImage.ours());
        assertThat(machine.lines()).anyMatch(line -> line.startsWith("/usr/local/go/bin/go -C"));
    }

    @Test
    void a_missing_mmdebstrap_is_installed_only_when_root_sets_up_the_machine() {
        machine.on("mmdebstrap --version", fails(""));
        machine.root = false;

        assertThatThrownBy(this::provision)
                .hasMessageContaining("run `sudo apt-get install mmdebstrap debian-archive-keyring`");

        machine.root = true;
        machine.on("apt-get", says(""));
        assertThatThrownBy(this::provision).hasMessageContaining("is not installed: run `./faultline provision`");
        assertThat(machine.lines()).noneMatch(line -> line.startsWith("apt-get"));

        Provisioner settingUp = new Provisioner(machine, new CacheFolder(home)).settingUpMachine();
        assertThat(settingUp.provision(steps::add).node()).isEqualTo(nodeImage());
        assertThat(machine.lines()).anyMatch(line -> line.endsWith("mmdebstrap debian-archive-keyring"));
    }

    @Test
    void a_run_neither_installs_nor_starts_docker_but_names_the_command_that_does() {
        String installed = "sh -c command -v docker && command -v dockerd";
        machine.on("docker version", fails("no daemon")).on(installed, fails(""));
        assertThatThrownBy(this::provision)
                .hasMessage(
                        "no Docker engine answers (no daemon): to install and start one, run `./faultline provision`");

        machine.on(installed, says("/usr/bin/docker"));
        assertThatThrownBy(this::provision).hasMessageEndingWith(": to start one, run `./faultline provision`");
        assertThat(machine.lines()).noneMatch(line -> line.matches("apt-get .*|systemctl .*|.*nohup dockerd.*"));
    }

    @Test
    void scratch_files_of_a_build_are_gone_after_it() {
        provision();

        assertThat(home.resolve("scratch")).doesNotExist();
        assertThat(home.resolve("provision.lock")).exists();
    }
}
