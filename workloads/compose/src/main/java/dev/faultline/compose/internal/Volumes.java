package dev.faultline.compose.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.faultline.compose.yaml.Setting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The volumes of a Compose file, and the folders of this machine that it has services write to, of which a run has copies. What one service
 * mounts is its node's own, for nodes stand for machines; what several services mount is one for all of them.
 */
public final class Volumes {
    private final Setting top;
    private final Map<String, Set<String>> users = new HashMap<>();
    private final Set<String> written = new HashSet<>();

    /** The engine's names of volumes that have what their folders had. */
    private final Set<String> filled = new HashSet<>();

    /** @param services that use them */
    public Volumes(Setting top, List<Setting> services) {
        this.top = top;
        for (Setting service : services) {
            for (Setting volume : service.get("volumes").map(Setting::items).orElse(List.of())) {
                MountPoint point = mounted(volume);
                users.computeIfAbsent(key(point), any -> new HashSet<>()).add(service.name());
                if (!point.readOnly()) {
                    written.add(key(point));
                }
            }
        }
    }

    /** What makes a volume the same one. */
    private static String key(MountPoint point) {
        return point.kind().equals("bind") ? point.path().toString() : point.source();
    }

    /** Whether some service may write to what this one mounts. */
    boolean isWritten(MountPoint point) {
        return written.contains(key(point));
    }

    /**
     * How a cluster calls a volume.
     *
     * @param owner the node whose own it is, unless several services mount it
     */
    public String name(MountPoint point, String owner) {
        String key = key(point);
        String name = point.kind().equals("bind")
                ? Path.of(key).getFileName() + "-" + Integer.toHexString(key.hashCode())
                : key;
        boolean common = users.getOrDefault(key, Set.of()).size() > 1;
        return (common ? "all" : owner) + "." + name.replaceAll("[^\\w.-]", "-");
    }

    /** Copies a folder into the volume at a place of a container, unless another container has it already, with what was changed since. */
    public void fill(DockerClient client, String container, Path folder, String target) {
        InspectContainerResponse user = client.inspectContainerCmd(container).exec();
        String volume = Optional.ofNullable(user.getMounts()).orElse(List.of()).stream()
                .filter(mount -> mount.getDestination() != null
                        && target.equals(mount.getDestination().getPath()))
                .map(InspectContainerResponse.Mount::getName)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the container has no volume at " + target));
        synchronized (filled) {
            if (!filled.contains(volume)) {
                CopiedFiles.fill(client, user, volume, folder);
                filled.add(volume);
            }
        }
    }

    /** What stands in a service, with a folder of this machine in place of a volume that is declared to be one. */
    public MountPoint mounted(Setting volume) {
        MountPoint point = MountPoint.of(volume);
        return point.kind().equals("volume") && !point.source().isEmpty()
                ? options(point)
                        .flatMap(Volumes::device)
                        .map(folder -> point.from(folder))
                        .orElse(point)
                : point;
    }

    /** The driver's options for a volume in memory; empty for any other volume. */
    Map<String, String> memoryOptions(MountPoint point) {
        return Optional.of(point)
                .filter(named -> named.kind().equals("volume"))
                .flatMap(this::options)
                .map(options -> Map.of(
                        "type",
                        "tmpfs",
                        "device",
                        "tmpfs",
                        "o",
                        options.get("o", Setting::text).orElse("rw")))
                .orElse(Map.of());
    }

    /** An external volume is replaced by an empty one like any other, so that a run never touches the user's data. */
    private Optional<Setting> options(MountPoint point) {
        Setting declared = top.get("volumes").stream()
                .flatMap(all -> all.entries().stream())
                .filter(volume -> volume.name().equals(point.source()))
                .findFirst()
                .orElseThrow(() -> point.at()
                        .wrong("volume " + point.source() + " is not declared in the top-level volumes section"));
        if (declared.isEmpty()) {
            return Optional.empty();
        }
        declared.allow(List.of("name", "driver", "labels", "external", "driver_opts"));
        declared.get("driver", driver -> driver.oneOf("local"));
        return declared.get("driver_opts");
    }

    private static Optional<String> device(Setting options) {
        options.allow(List.of("type", "o", "device"));
        if (options.get("o", Setting::text).orElse("").contains("bind")) {
            return Optional.of(options.need("device").path().toString());
        }
        if (!options.get("type", Setting::text).orElse("").equals("tmpfs")) {
            throw options.wrong("o must be bind, or type must be tmpfs");
        }
        return Optional.empty();
    }
}
