package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.capability.HasPidNamespaces;
import dev.faultline.harness.support.ShellQuoting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Mounts a node's fault-injecting disk in its application container. Docker does not do this mount, so a wrapper (the
 * gate) holds the program back until the disk is in place. A program that had already opened the original directory
 * would never see the disk.
 *
 * @param folder the data directory in the application container
 */
record GuestDiskMounter(String folder) {
    private static final String GATE = GuestToolInstaller.FOLDER + "/faultline-gate";

    /** The node's disk, if it has one. */
    static Optional<GuestDiskMounter> under(Optional<String> folder, Node node) {
        return folder.filter(any ->
                        node.shell().exec("mountpoint", "-q", Guests.DISK).ok())
                .map(GuestDiskMounter::new);
    }

    /** Prepends the gate to the entry point. The directory becomes a volume, so it exists even on a read-only root. */
    void putBefore(CreateContainerCmd command, @Nullable ContainerConfig image) {
        List<String> entry = words(command.getEntrypoint());
        List<String> arguments = words(command.getCmd());
        if (entry.isEmpty() && image != null) {
            // As in Docker, the image's arguments apply only if its entry point is not overridden.
            entry = words(image.getEntrypoint());
            arguments = arguments.isEmpty() ? words(image.getCmd()) : arguments;
        }
        List<String> all = new ArrayList<>(List.of(GATE));
        all.addAll(entry.equals(List.of("")) ? List.of() : entry);
        command.withEntrypoint(all).withCmd(arguments);

        Volume[] volumes = command.getVolumes() == null ? new Volume[0] : command.getVolumes();
        command.withVolumes(Stream.concat(Arrays.stream(volumes), Stream.of(new Volume(folder)))
                .toArray(Volume[]::new));

        // Otherwise SELinux denies the application container access to the node's disk.
        HostConfig config = Optional.ofNullable(command.getHostConfig()).orElseGet(HostConfig::newHostConfig);
        List<String> options =
                new ArrayList<>(Optional.ofNullable(config.getSecurityOpts()).orElse(List.of()));
        options.add("label=disable");
        command.withHostConfig(config.withSecurityOpts(options));
    }

    /** A script that runs the program of a gated container on archived data. The node image unpacks it, because it has tar. */
    String startScript(ContainerConfig gated, String nodeImage, List<Integer> ports) {
        List<String> program = Stream.concat(
                        words(gated.getEntrypoint()).stream().skip(1), words(gated.getCmd()).stream())
                .toList();
        List<String> options = new ArrayList<>(List.of(
                "--entrypoint=" + program.get(0),
                "--user=" + Objects.toString(gated.getUser(), ""),
                "--workdir=" + Objects.toString(gated.getWorkingDir(), "")));
        words(gated.getEnv()).forEach(variable -> options.add("--env=" + variable));
        return """
                #!/bin/sh
                # Starts the server on a copy of the archived data. Arguments go to docker run: pass ports, and the service's other mounts.
                set -e
                [ $# -gt 0 ] || set --%s
                volume=$(docker volume create)
                trap 'docker volume rm "$volume" >/dev/null' EXIT
                trap exit INT TERM
                docker run --rm -i -v "$volume:/image" --entrypoint tar %s -xzpC /image --numeric-owner <"${0%%.sh}.tar.gz"
                docker run --rm --init -v "$volume":%s:nocopy %s "$@" %s %s
                """.formatted(
                ports.stream().map(port -> " -p 127.0.0.1:" + port + ":" + port).collect(Collectors.joining()),
                nodeImage,
                ShellQuoting.word(folder),
                ShellQuoting.words(options),
                gated.getImage(),
                ShellQuoting.words(program.subList(1, program.size())));
    }

    private static List<String> words(String @Nullable [] words) {
        return words == null ? List.of() : List.of(words);
    }

    /** Copies the directory's initial content to the disk. */
    void fill(Node node, String gate) {
        node.shell().exec(Shell.PATIENCE, List.of("faultline-disk", "set-up")).orThrow();
        graft(node, "fill", gate);
        node.shell().exec(Shell.PATIENCE, List.of("faultline-disk", "sync")).orThrow();
    }

    /** Deletes all files on the node's disk. */
    static void empty(Node node) {
        node.shell()
                .exec(Shell.PATIENCE, List.of("find", Guests.DISK, "-mindepth", "1", "-delete"))
                .orThrow();
    }

    /** Replaces all files on the node's disk, and makes the new ones durable. */
    static void refill(Node node, Runnable copy) {
        empty(node);
        copy.run();
        node.shell().exec(Shell.PATIENCE, List.of("faultline-disk", "sync")).orThrow();
    }

    /** Mounts the disk and lets the program start. */
    void open(Node node, String gate) {
        graft(node, "put", gate);
    }

    private void graft(Node node, String what, String gate) {
        node.shell()
                .exec(GuestToolInstaller.COPY_TIMEOUT, List.of("faultline-graft", what, Guests.DISK, gate, folder))
                .orThrow();
    }

    /** The directory of the process that waits at the gate, relative to {@code /proc}; empty if there is none yet. */
    static Optional<String> gate(Node node) {
        String script = "grep -lsx faultline-gate " + HasPidNamespaces.PROC + "[0-9]*/comm || true";
        return node.shell()
                .script("looking for the application container", script)
                .orThrow()
                .lines()
                .findFirst()
                .map(file -> ".." + file.replace("/comm", ""));
    }
}
