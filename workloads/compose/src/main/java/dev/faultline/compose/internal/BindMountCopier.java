package dev.faultline.compose.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import dev.faultline.harness.internal.SlashPaths;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Copies files of this machine into a container, with the modes and owners that a bind mount would show there. */
final class BindMountCopier {
    private static final long BYTES_MAX = 256L << 20;
    private static final String VOLUME = "/faultline-copy";

    /** On other platforms Docker runs in a virtual machine, and a bind mount does not show this machine's owners. */
    static final boolean KEEPS_OWNERS = System.getProperty("os.name", "").equals("Linux");

    /**
     * The mode and owner of a file in a container.
     *
     * @param mode such as 0444
     */
    record Access(int mode, long uid, long gid) {}

    private BindMountCopier() {}

    /**
     * Copies a directory into a volume, through a temporary container that is never started. The service's own
     * container will not do: Docker ignores the owner and mode of the directory that it unpacks into, and the volume or
     * its parent directory may be read-only there.
     *
     * @param user a container that mounts the volume. The temporary container gets its image, and also its labels, so
     *     that it is cleaned up after an interruption.
     */
    static void fill(DockerClient client, InspectContainerResponse user, String volume, Path folder) {
        Mount mount = new Mount()
                .withType(MountType.VOLUME)
                .withSource(volume)
                .withTarget(VOLUME)
                .withVolumeOptions(new VolumeOptions().withNoCopy(true));
        String carrier = client.createContainerCmd(user.getImageId())
                .withEntrypoint("none")
                .withLabels(user.getConfig().getLabels())
                .withHostConfig(
                        HostConfig.newHostConfig().withNetworkMode("none").withMounts(List.of(mount)))
                .exec()
                .getId();
        try {
            put(client, carrier, folder, VOLUME, Optional.empty());
        } finally {
            client.removeContainerCmd(carrier).withRemoveVolumes(true).exec();
        }
    }

    /** @param access if empty, the local mode and owner are used */
    static void put(DockerClient client, String container, Path source, String target, Optional<Access> access) {
        try {
            Path archive = Files.createTempFile("faultline-copy", ".tar");
            try {
                try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive))) {
                    archive(source, target.substring(1), access, out);
                }
                try (InputStream in = Files.newInputStream(archive)) {
                    client.copyArchiveToContainerCmd(container)
                            .withTarInputStream(in)
                            .withRemotePath("/")
                            .exec();
                }
            } finally {
                Files.delete(archive);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(source + " cannot be copied: " + e.getMessage(), e);
        }
    }

    /** Writes a file, or a folder and all that is in it, as a tar archive. Links in a folder stay links; sockets and devices are left out. */
    static void archive(Path source, String name, Optional<Access> access, OutputStream out) throws IOException {
        Path root = source.toRealPath();
        long bytes = 0;
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out, "UTF-8");
                Stream<Path> files = Files.walk(root)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (Path file : (Iterable<Path>) files::iterator) {
                BasicFileAttributes kind =
                        Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                if (kind.isOther() || (file.equals(root) && kind.isDirectory() && !KEEPS_OWNERS)) {
                    continue;
                }
                bytes += kind.size();
                if (bytes > BYTES_MAX) {
                    throw new IllegalArgumentException(source + " is larger than " + (BYTES_MAX >> 20)
                            + " MB: mount it with :ro, so that it need not be copied");
                }
                String path = file.equals(root) ? name : name + "/" + SlashPaths.of(root.relativize(file));
                tar.putArchiveEntry(entry(file, path, kind, access.isPresent() ? access.get() : access(file)));
                if (kind.isRegularFile()) {
                    Files.copy(file, tar);
                }
                tar.closeArchiveEntry();
            }
        }
    }

    private static TarArchiveEntry entry(Path file, String name, BasicFileAttributes kind, Access access)
            throws IOException {
        TarArchiveEntry entry = kind.isSymbolicLink()
                ? new TarArchiveEntry(name, TarConstants.LF_SYMLINK)
                : new TarArchiveEntry(kind.isDirectory() ? name + "/" : name);
        if (kind.isSymbolicLink()) {
            entry.setLinkName(Files.readSymbolicLink(file).toString());
        }
        entry.setSize(kind.isRegularFile() ? kind.size() : 0);
        entry.setModTime(kind.lastModifiedTime());
        entry.setMode(access.mode());
        entry.setUserId(access.uid());
        entry.setGroupId(access.gid());
        return entry;
    }

    private static Access access(Path file) throws IOException {
        if (!KEEPS_OWNERS) {
            return new Access(Files.isExecutable(file) ? 0755 : 0644, 0, 0);
        }
        Map<String, Object> unix = Files.readAttributes(file, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
        return new Access(
                (int) unix.getOrDefault("mode", 0) & 07777,
                Integer.toUnsignedLong((int) unix.getOrDefault("uid", 0)),
                Integer.toUnsignedLong((int) unix.getOrDefault("gid", 0)));
    }
}
