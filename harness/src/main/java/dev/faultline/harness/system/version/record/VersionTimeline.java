package dev.faultline.harness.system.version.record;

import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code versions.json}: which version each container of a run that upgrades had over time.
 *
 * @param oldVersion the name of that version in messages
 * @param changes in the order of time; each holds until the next one for its container
 */
public record VersionTimeline(String oldVersion, String newVersion, List<Change> changes) {
    /**
     * A container has got a version, at the start or by a replacement. A replacement with the same version is not listed.
     *
     * @param container such as {@code api-2}
     * @param node such as {@code n2}; null for a job, and for another service that is no node
     * @param isChanged whether the versions differ in its service
     * @param isNew whether it has got the new version
     * @param image the image's name; empty if this version lacks the service
     * @param nanos the time in the history; negative before the load
     */
    public record Change(
            String container,
            String service,
            @Nullable String node,
            boolean isJob,
            boolean isChanged,
            boolean isNew,
            String image,
            long nanos) {
        Change earlierBy(long origin) {
            return new Change(container, service, node, isJob, isChanged, isNew, image, nanos - origin);
        }
    }

    public VersionTimeline {
        changes = List.copyOf(changes);
    }

    /** Counts the times from this reading of the clock on which they were taken. */
    public VersionTimeline since(long origin) {
        return new VersionTimeline(
                oldVersion,
                newVersion,
                changes.stream().map(change -> change.earlierBy(origin)).toList());
    }

    /** Empty for a run that does not upgrade a stack. */
    public static Optional<VersionTimeline> read(RunFolder run) {
        return Optional.of(file(run)).filter(Files::exists).map(file -> Json.read(file, VersionTimeline.class));
    }

    public void write(RunFolder run) {
        Json.write(file(run), this);
    }

    public static Path file(RunFolder run) {
        return run.path().resolve("versions.json");
    }
}
