package dev.faultline.nodeimage.provision;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The doctor's checks of the container engine, its images and its leftover containers. */
final class DoctorEngineChecks {

    private final Machine machine;
    private final DockerCli docker;
    private final CommandResult version;

    DoctorEngineChecks(Machine machine) {
        this.machine = machine;
        this.docker = new DockerCli(machine);
        this.version = docker.version();
    }

    boolean answers() {
        return version.ok();
    }

    List<Finding> reachability() {
        return List.of(client(), engine());
    }

    private Finding client() {
        CommandResult result = machine.run(CommandSpec.of("docker", "--version"));
        return result.ok()
                ? Finding.ok("docker", result.text())
                : Finding.missing("docker", result.lastLine(), "run ./faultline provision");
    }

    private Finding engine() {
        return lackOfPodman().orElseGet(this::answering);
    }

    private Optional<Finding> lackOfPodman() {
        return PodmanDockerShim.of(machine).flatMap(PodmanDockerShim::lack);
    }

    private Finding answering() {
        return EngineIdentity.of(machine)
                .map(engine -> Finding.ok("engine", engine.described()))
                .orElseGet(() -> Finding.missing("engine", version.lastLine(), "run ./faultline provision"));
    }

    List<Finding> contents() {
        List<Finding> findings = new ArrayList<>();
        findings.add(registry());
        findings.add(image("node image", newest("faultline/node")));
        findings.add(image("toxiproxy", newest("ghcr.io/shopify/toxiproxy").or(() -> newest("faultline/toxiproxy"))));
        findings.add(leftovers());
        return findings;
    }

    private Finding registry() {
        CommandResult result = machine.run(CommandSpec.of("docker", "manifest", "inspect", "debian:bookworm-slim")
                .within(Duration.ofSeconds(8)));
        return result.ok()
                ? Finding.ok("registry", "docker.io answers")
                : Finding.warning(
                        "registry",
                        result.lastLine(),
                        "no action needed: Faultline builds its images locally, so the first run takes longer");
    }

    private Optional<String> newest(String repository) {
        CommandResult result = machine.run(
                CommandSpec.of("docker", "image", "ls", "--format", "{{.Repository}}:{{.Tag}}", repository));
        return result.out().lines().findFirst();
    }

    private static Finding image(String name, Optional<String> image) {
        return image.map(found -> Finding.ok(name, found))
                .orElseGet(() -> Finding.warning(name, "not built yet", "run ./faultline provision"));
    }

    private Finding leftovers() {
        List<String> names = Stream.concat(
                        labelled("ps", "--all", "{{.Names}}"), labelled("network", "ls", "{{.Name}}"))
                .toList();
        return names.isEmpty()
                ? Finding.ok("leftovers", "none")
                : Finding.warning(
                        "leftovers",
                        String.join(" ", names),
                        "these belong to a run that is still active or has"
                                + " crashed; the next run removes those of crashed runs");
    }

    private Stream<String> labelled(String noun, String option, String format) {
        return machine.run(CommandSpec.of(
                        "docker", noun, option, "--filter", "label=dev.faultline.owner", "--format", format))
                .out()
                .lines();
    }
}
