package dev.faultline.nodeimage.provision;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Ensures that a Docker daemon is reachable.
 *
 * @param settingUp whether the user has asked to set up the machine, which alone allows installing and starting a daemon
 */
record EngineSetup(Machine machine, OsReleaseAndApt debian, boolean settingUp) {
    private static final Path PID_FILE = Path.of("/var/run/docker.pid");
    private static final Path SYSTEMD = Path.of("/run/systemd/system");
    private static final Path LOG = Path.of("/var/log/faultline-dockerd.log");

    /** The timeout for the daemon to respond. {@code APPEARANCE} is the timeout for its process to appear. */
    private static final Duration START = Duration.ofSeconds(60);

    private static final Duration APPEARANCE = Duration.ofSeconds(3);

    /** Returns the engine's version. */
    String ensure(StepRunner steps) {
        return steps.provide("engine", this::version, work -> {
            refuseWhereItIsNotOurs();
            if (!installed()) {
                work.activity("installing docker.io");
                debian.installDocker();
            }
            work.activity("starting the engine");
            start();
            return version().orElseThrow(() -> new ProvisioningException("the Docker engine stopped answering"));
        });
    }

    private Optional<String> version() {
        CommandResult result = machine.engine().version();
        return result.ok() ? Optional.of(result.text()) : Optional.empty();
    }

    /** Throws, with a remedy, if starting a local daemon is impossible, would not help, or was not asked for. */
    private void refuseWhereItIsNotOurs() {
        Optional<String> elsewhere = machine.variable("DOCKER_HOST");
        if (elsewhere.isPresent()) {
            throw new ProvisioningException("no Docker engine answers at DOCKER_HOST=%s: start it, or unset DOCKER_HOST"
                    .formatted(elsewhere.get()));
        }
        PodmanDockerShim.of(machine).flatMap(PodmanDockerShim::lack).ifPresent(lack -> {
            throw new ProvisioningException(lack.seen() + ": " + lack.advice());
        });
        AlternativeEngineFinder others = new AlternativeEngineFinder(machine);
        others.context().ifPresent(engine -> {
            throw new ProvisioningException(
                    "no Docker engine answers at %s: start it, or run `docker context use default`".formatted(engine));
        });
        others.missingContext().ifPresent(name -> {
            String wayOut = machine.variable("DOCKER_CONTEXT").isPresent()
                    ? "unset DOCKER_CONTEXT"
                    : "run `docker context use default`";
            throw new ProvisioningException("the docker command is set to use the context %s, which does not exist: %s"
                    .formatted(name, wayOut));
        });
        CommandResult answer = machine.engine().version();
        if (answer.lastLine().contains("permission denied")) {
            throw new ProvisioningException("this user may not access the Docker socket: run `sudo usermod"
                    + " -aG docker $USER` and log in again, or run as root");
        }
        boolean ours = settingUp && machine.isRoot() && (installed() || debian.family());
        if (!ours) {
            others.answering().ifPresent(host -> {
                throw new ProvisioningException(
                        "the docker command finds no engine, but one answers elsewhere: run `export DOCKER_HOST=%s`"
                                .formatted(host));
            });
        }
        if (!installed() && !debian.family()) {
            throw new ProvisioningException(
                    "no Docker engine answers (%s), and Faultline can install one only on Debian and Ubuntu, not on %s:"
                                    .formatted(answer.lastLine(), debian.name())
                            + " start yours, or install one (https://docs.docker.com/engine/install)");
        }
        if (!machine.isRoot()) {
            throw new ProvisioningException("no Docker engine answers (%s), and only root can start one: run `%s`"
                    .formatted(answer.lastLine(), wayForUsers()));
        }
        if (!settingUp) {
            throw new ProvisioningException("no Docker engine answers (%s): to %s one, run `%s`"
                    .formatted(
                            answer.lastLine(),
                            installed() ? "start" : "install and start",
                            Finding.provisionCommand()));
        }
    }

    private String wayForUsers() {
        if (installed()) {
            return machine.exists(SYSTEMD) ? "sudo systemctl start docker" : "sudo " + Finding.provisionCommand();
        }
        return "sudo apt-get install docker.io";
    }

    private boolean installed() {
        return machine.run(CommandSpec.of("sh", "-c", "command -v docker && command -v dockerd"))
                .ok();
    }

    private void start() {
        if (machine.exists(SYSTEMD)) {
            CommandSpec start = CommandSpec.of("systemctl", "start", "docker");
            machine.require("starting the Docker engine", start);
        } else if (!machine.runs("dockerd")) {
            if (pidFileIsStale()) {
                machine.delete(PID_FILE);
            }
            // In a session of its own, so that it outlives this process and its terminal.
            machine.run(CommandSpec.of("sh", "-c", "setsid nohup dockerd > " + LOG + " 2>&1 < /dev/null &"));
        }
        awaitAnswer();
    }

    /** dockerd refuses to start while the file names any live process, even an unrelated one that reused the PID. */
    private boolean pidFileIsStale() {
        return machine.exists(PID_FILE) && !machine.runs("dockerd");
    }

    private void awaitAnswer() {
        long started = machine.nanos();
        while (version().isEmpty()) {
            Duration waited = Duration.ofNanos(machine.nanos() - started);
            boolean died = waited.compareTo(APPEARANCE) > 0 && !machine.exists(SYSTEMD) && !machine.runs("dockerd");
            if (died || waited.compareTo(START) > 0) {
                List<String> output = new CommandResult(1, machine.read(LOG).orElse(""), "").lastLines(12);
                throw new ProvisioningException("the Docker engine does not start; its log is " + LOG, output);
            }
            machine.pause(Duration.ofMillis(100));
        }
    }
}
