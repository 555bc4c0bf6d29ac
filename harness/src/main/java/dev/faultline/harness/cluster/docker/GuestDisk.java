package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a node, put under a folder of its guest. The guest's program waits at a gate until the disk is there: an engine mounts nothing
 * for it, and a program that began on the folder as it was would never see the disk.
 *
 * @param folder in the guest
 */
record GuestDisk(String folder) {
    private static final String GATE = GuestTools.FOLDER + "/faultline-gate";

    /** That of a node, if it has one. */
    static Optional<GuestDisk> under(Optional<String> folder, Node node) {
        return folder.filter(any ->
                        node.shell().exec("mountpoint", "-q", Guests.DISK).ok())
                .map(GuestDisk::new);
    }

    /** Puts the gate before what the image runs. The folder becomes a volume, so that it is there, even where nothing can be written. */
    void putBefore(CreateContainerCmd command, @Nullable ContainerConfig image) {
        List<String> entry = words(command.getEntrypoint());
        List<String> arguments = words(command.getCmd());
        if (entry.isEmpty() && image != null) {
            // As the engine has it: whoever brings an entry point of his own does without the image's arguments.
            entry = words(image.getEntrypoint());
            arguments = arguments.isEmpty() ? words(image.getCmd()) : arguments;
        }
        List<String> all = new ArrayList<>(List.of(GATE));
        all.addAll(entry.equals(List.of("")) ? List.of() : entry);
        command.withEntrypoint(all).withCmd(arguments);

        Volume[] volumes = command.getVolumes() == null ? new Volume[0] : command.getVolumes();
        command.withVolumes(Stream.concat(Arrays.stream(volumes), Stream.of(new Volume(folder)))
                .toArray(Volume[]::new));

        // Else SELinux keeps the guest from a disk that is the node's.
        HostConfig config = Optional.ofNullable(command.getHostConfig()).orElseGet(HostConfig::newHostConfig);
        List<String> options =
                new ArrayList<>(Optional.ofNullable(config.getSecurityOpts()).orElse(List.of()));
        options.add("label=disable");
        command.withHostConfig(config.withSecurityOpts(options));
    }

    private static List<String> words(String @Nullable [] words) {
        return words == null ? List.of() : List.of(words);
    }

    /** Fills the disk with what the folder holds. */
    void fill(Node node, String gate) {
        node.shell().exec(Shell.PATIENCE, List.of("faultline-disk", "set-up")).orThrow();
        graft(node, "fill", gate);
        node.shell().exec(Shell.PATIENCE, List.of("faultline-disk", "sync")).orThrow();
    }

    /** Opens the gate. */
    void open(Node node, String gate) {
        graft(node, "put", gate);
    }

    private void graft(Node node, String what, String gate) {
        node.shell()
                .exec(GuestTools.TO_COPY, List.of("faultline-graft", what, Guests.DISK, gate, folder))
                .orThrow();
    }

    /** The process that waits at the gate; empty when there is none, or not yet. */
    static Optional<String> gate(Node node) {
        return Optional.of(node.shell()
                        .script("looking for the application container", "pgrep -xo faultline-gate || true")
                        .orThrow()
                        .strip())
                .filter(pid -> !pid.isEmpty());
    }
}
