package dev.faultline.nodeimage.provision;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The doctor's checks of the container engine, its images and its leftover containers. */
final class DoctorEngineChecks {

    private final Machine machine;
    private final CommandResult version;

    DoctorEngineChecks(Machine machine) {
        this.machine = machine;
        this.version = machine.engine().version();
    }

    boolean answers() {
        return version.ok();
    }

    List<Finding> reachability() {
        return List.of(client(), engine());
    }

    private Finding client() {
        CommandResult result = machine.run(CommandSpec.of("docker", "--version"));
        if (result.ok()) {
            return Finding.ok("docker", result.text());
        }
        return Finding.warning(
                "docker", result.lastLine(), "install it for builds that need BuildKit, for hosts and for Kubernetes");
    }

    private Finding engine() {
        return EngineIdentity.of(machine)
                .map(engine -> Finding.ok("engine", engine.described()))
                .or(() -> PodmanDockerShim.of(machine).flatMap(PodmanDockerShim::lack))
                .orElseGet(() -> Finding.missing("engine", version.lastLine(), "run " + Finding.provisionCommand()));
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
        return machine.engine().newest(repository);
    }

    private static Finding image(String name, Optional<String> image) {
        return image.map(found -> Finding.ok(name, found))
                .orElseGet(() -> Finding.warning(name, "not built yet", "run " + Finding.provisionCommand()));
    }

    private Finding leftovers() {
        List<String> names = machine.engine().labelled("dev.faultline.owner");
        return names.isEmpty()
                ? Finding.ok("leftovers", "none")
                : Finding.warning(
                        "leftovers",
                        String.join(" ", names),
                        "these belong to a run that is still active or has"
                                + " crashed; the next run removes those of crashed runs");
    }
}
