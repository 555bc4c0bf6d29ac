package dev.faultline.compose.service;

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
 * The named volumes of a Compose file, and the volumes that hold copies of its writable bind mounts. If only one
 * service mounts a volume, each of its nodes gets its own, because nodes stand for machines. A volume that several
 * services mount is shared.
 */
public final class Volumes {
    private final Setting top;
    private final Map<String, Set<String>> users;
    private final Set<String> written;

    /** The Docker names of the volumes that have received their copy. */
    private final Set<String> filled;

    public Volumes(Setting top, List<Setting> services) {
        this(top, services, new HashMap<>(), new HashSet<>(), new HashSet<>());
    }

    private Volumes(
            Setting top,
            List<Setting> services,
            Map<String, Set<String>> users,
            Set<String> written,
            Set<String> filled) {
        this.top = top;
        this.users = users;
        this.written = written;
        this.filled = filled;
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

    /**
     * The volumes of another version. The services of both then count for each, so that a volume keeps its name during an upgrade.
     * Call it before the services of either version are read.
     */
    public Volumes sharedWith(Setting otherTop, List<Setting> services) {
        return new Volumes(otherTop, services, users, written, filled);
    }

    /** The identity of a volume: its name or its local path. */
    private static String key(MountPoint point) {
        return point.kind().equals("bind") ? point.path().toString() : point.source();
    }

    /** Whether any service may write to this mount's volume or directory. */
    boolean isWritten(MountPoint point) {
        return written.contains(key(point));
    }

    /**
     * The volume's name within a cluster.
     *
     * @param owner the node that owns it, unless several services mount it
     */
    public String name(MountPoint point, String owner) {
        String key = key(point);
        String name = point.kind().equals("bind")
                ? Path.of(key).getFileName() + "-" + Integer.toHexString(key.hashCode())
                : key;
        boolean common = users.getOrDefault(key, Set.of()).size() > 1;
        return (common ? "all" : owner) + "." + name.replaceAll("[^\\w.-]", "-");
    }

    /**
     * Copies a directory into the volume at {@code target}. Each volume is filled only once, so later changes survive.
     */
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
                BindMountCopier.fill(client, user, volume, folder);
                filled.add(volume);
            }
        }
    }

    /** Parses a mount. A named volume whose driver options bind a local directory becomes a bind mount. */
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
