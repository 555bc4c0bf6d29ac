package dev.faultline.compose.service;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import dev.faultline.compose.yaml.Problem;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.capability.SharesFiles;
import dev.faultline.harness.cluster.docker.Guests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mounts of a container. Writable files and directories are copied, so that a run never changes the user's own. */
public final class Mounts {
    static final List<String> KEYS = List.of("volumes", "tmpfs", "configs", "secrets");

    private final Volumes declared;
    private final List<Mount> fixed = new ArrayList<>();

    /** The mounts that use a volume of the cluster. {@code folders} has the directory to copy into each, by target. */
    private final List<MountPoint> inVolumes = new ArrayList<>();

    private final Map<String, Path> folders = new LinkedHashMap<>();
    private final Map<String, ConfigsAndSecrets.Given> copied = new LinkedHashMap<>();
    private final Map<String, String> tmpfs = new LinkedHashMap<>();

    private Mounts(Volumes declared) {
        this.declared = declared;
    }

    static Mounts of(Setting service, Volumes declared, ConfigsAndSecrets given) {
        Mounts mounts = new Mounts(declared);
        boolean readOnly = service.get("read_only", Setting::yes).orElse(false);
        service.get("volumes")
                .ifPresent(volumes ->
                        volumes.items().stream().map(declared::mounted).forEach(point -> mounts.add(point, readOnly)));
        service.get("tmpfs")
                .ifPresent(all -> all.texts().forEach(text -> {
                    String[] parts = text.split(":", 2);
                    mounts.tmpfs.put(parts[0], parts.length == 1 ? "" : parts[1]);
                }));
        given.of(service).forEach((target, file) -> {
            if (file.access().isPresent()) {
                mounts.copied.put(target, file);
            } else {
                mounts.fixed.add(bind(file.file(), target, true));
            }
        });
        return mounts;
    }

    private void add(MountPoint point, boolean readOnlyImage) {
        switch (point.kind()) {
            case "tmpfs" ->
                fixed.add(new Mount()
                        .withType(MountType.TMPFS)
                        .withTarget(point.target())
                        .withTmpfsOptions(point.tmpfs().orElse(null)));
            case "bind" -> addBind(point, point.path(), readOnlyImage);
            default -> {
                if (point.source().isEmpty()) {
                    fixed.add(volume(point));
                } else {
                    inVolumes.add(point);
                }
            }
        }
    }

    private void addBind(MountPoint point, Path source, boolean readOnlyImage) {
        if (Files.isRegularFile(source)) {
            if (point.readOnly() || readOnlyImage) {
                fixed.add(bind(source, point.target(), true));
            } else {
                copied.put(point.target(), new ConfigsAndSecrets.Given(source, Optional.empty()));
            }
        } else if (Files.exists(source) && !Files.isDirectory(source)) {
            fixed.add(bind(source, point.target(), point.readOnly())); // a socket or a device
        } else if (declared.isWritten(point)) {
            if (Files.isDirectory(source)) {
                folders.put(point.target(), source);
            } else if (point.target().matches(".*/[^/]+\\.(?!d$)[a-z]+")) {
                point.at().blocksRunBy(Problem.notFound("path", source));
            }
            inVolumes.add(point);
        } else if (Files.isDirectory(source)) {
            fixed.add(bind(source, point.target(), true));
        } else {
            point.at().blocksRunBy(Problem.notFound("path", source));
        }
    }

    /**
     * Creates a volume mount, which is anonymous until the caller sets its source. A volume that holds a copied
     * directory hides the image's files, as a bind mount does.
     */
    private Mount volume(MountPoint point) {
        Mount mount = new Mount()
                .withType(MountType.VOLUME)
                .withTarget(point.target())
                .withReadOnly(point.readOnly());
        return point.noCopy() || (BindMountCopier.KEEPS_OWNERS && folders.containsKey(point.target()))
                ? mount.withVolumeOptions(new VolumeOptions().withNoCopy(true))
                : mount;
    }

    private static Mount bind(Path source, String target, boolean readOnly) {
        return new Mount()
                .withType(MountType.BIND)
                .withSource(source.toString())
                .withTarget(target)
                .withReadOnly(readOnly);
    }

    /** The mounts that are neither copies nor volumes of the cluster. */
    List<Mount> fixed() {
        return List.copyOf(fixed);
    }

    /** @param owner the container's node; empty for an auxiliary container */
    void apply(HostConfig host, Cluster cluster, String owner) {
        List<Mount> all = new ArrayList<>();
        fixed.forEach(mount -> all.add(onEngine(mount, cluster)));
        inVolumes.forEach(point -> all.add(volume(point)
                .withSource(Guests.of(cluster).volume(declared.name(point, owner), declared.memoryOptions(point)))));
        if (!all.isEmpty()) {
            host.withMounts(all);
        }
        if (!tmpfs.isEmpty()) {
            host.withTmpFs(tmpfs);
        }
    }

    private static Mount onEngine(Mount mount, Cluster cluster) {
        if (mount.getType() != MountType.BIND || !(cluster instanceof SharesFiles files)) {
            return mount;
        }
        Path source = Path.of(requireNonNull(mount.getSource()));
        if (!Files.isRegularFile(source) && !Files.isDirectory(source)) {
            return mount;
        }
        String path = files.pathOnEngine(
                source,
                (client, container, target) ->
                        BindMountCopier.put(client, container, source, target, Optional.empty()));
        return bind(source, requireNonNull(mount.getTarget()), true).withSource(path);
    }

    /** Whether both mount the same things at the same targets. Files that are not written to count by their content. */
    boolean isLike(Mounts other) {
        Map<String, Path> others = other.files();
        return shape().equals(other.shape())
                && files().entrySet().stream()
                        .allMatch(file ->
                                FileContents.areEqual(file.getValue(), requireNonNull(others.get(file.getKey()))));
    }

    /** By target, what decides a mount apart from the content of its files. */
    private Map<String, Object> shape() {
        Map<String, Object> shape = new HashMap<>(tmpfs);
        fixed.forEach(mount -> shape.put(
                requireNonNull(mount.getTarget()),
                mount.getType() == MountType.BIND ? "bind " + mount.getReadOnly() : mount));
        inVolumes.forEach(point -> shape.put(point.target(), List.of(declared.name(point, ""), point.readOnly())));
        copied.forEach((target, file) -> shape.put(target, file.access()));
        return shape;
    }

    private Map<String, Path> files() {
        Map<String, Path> files = new HashMap<>();
        fixed.stream()
                .filter(mount -> mount.getType() == MountType.BIND)
                .forEach(mount ->
                        files.put(requireNonNull(mount.getTarget()), Path.of(requireNonNull(mount.getSource()))));
        copied.forEach((target, file) -> files.put(target, file.file()));
        return files;
    }

    /** The targets at which both have the same writable file. Each container has a copy, which its successor must inherit. */
    public List<String> writableFilesSharedWith(Mounts other) {
        return copied.entrySet().stream()
                .filter(file ->
                        file.getValue().access().isEmpty() && file.getValue().equals(other.copied.get(file.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The targets at which both have the same directory of this machine. */
    public List<String> directoriesSharedWith(Mounts other) {
        Map<String, Path> others = other.directories();
        return directories().entrySet().stream()
                .filter(directory -> directory.getValue().equals(others.get(directory.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private Map<String, Path> directories() {
        Map<String, Path> directories = files();
        directories.values().removeIf(path -> !Files.isDirectory(path));
        directories.putAll(folders);
        return directories;
    }

    /** Copies what the container may write to. */
    public void fill(DockerClient client, String container) {
        folders.forEach((target, source) -> declared.fill(client, container, source, target));
        copied.forEach((target, file) -> BindMountCopier.put(client, container, file.file(), target, file.access()));
    }
}
