package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.ContainerConfig;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.container.ContainerLogReader;
import dev.faultline.harness.support.TimeoutScaling;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One container of the user's, as the engine reports it at the time of each call. */
public final class EngineContainer {
    private static final Duration EXIT_TIMEOUT = TimeoutScaling.seconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private final DockerClient client;
    private final String id;

    EngineContainer(DockerClient client, String id) {
        this.client = client;
        this.id = id;
    }

    public String id() {
        return id;
    }

    public String imageId() {
        return inspect().getImageId();
    }

    /** Its variables as {@code NAME=value}, with those of its image. */
    public List<String> variables() {
        return words(inspect().getConfig().getEnv());
    }

    /** Its program, arguments, variables, user, directory and mount points, one line each. They may contain secrets. */
    public List<String> settings() {
        InspectContainerResponse container = inspect();
        ContainerConfig config = container.getConfig();
        Stream<String> mounts =
                Objects.requireNonNullElse(container.getMounts(), List.<InspectContainerResponse.Mount>of()).stream()
                        .map(mount -> "mount " + mount.getDestination() + " " + mount.getRW());
        return Stream.of(
                        Stream.of(
                                "entrypoint " + words(config.getEntrypoint()),
                                "command " + words(config.getCmd()),
                                "user " + config.getUser(),
                                "directory " + config.getWorkingDir()),
                        words(config.getEnv()).stream().sorted(),
                        mounts.sorted())
                .flatMap(lines -> lines)
                .toList();
    }

    private static List<String> words(String @Nullable [] words) {
        return words == null ? List.of() : List.of(words);
    }

    /**
     * The volumes that a container may write to, besides those of Faultline's tools.
     *
     * @param own the names of those that only it and its predecessors mount
     * @param sharedAt the mount points of the others
     */
    public record WritableVolumes(List<String> own, List<String> sharedAt) {}

    public WritableVolumes writableVolumes() {
        InspectContainerResponse container = inspect();
        List<String> own = new ArrayList<>();
        List<String> sharedAt = new ArrayList<>();
        for (InspectContainerResponse.Mount mount :
                Objects.requireNonNullElse(container.getMounts(), List.<InspectContainerResponse.Mount>of())) {
            String name = Objects.requireNonNullElse(mount.getName(), "");
            String target = String.valueOf(mount.getDestination());
            if (name.isEmpty() || !Boolean.TRUE.equals(mount.getRW()) || target.startsWith(GuestToolInstaller.FOLDER)) {
                continue;
            }
            if (client.listContainersCmd().withShowAll(true).withFilter("volume", List.of(name)).exec().stream()
                    .allMatch(user -> user.getNames()[0].startsWith(container.getName()))) {
                own.add(name);
            } else {
                sharedAt.add(target);
            }
        }
        return new WritableVolumes(own, sharedAt);
    }

    public boolean isRunning() {
        return Boolean.TRUE.equals(inspect().getState().getRunning());
    }

    /** Empty while it runs, and before its first start. */
    public OptionalInt exitCode() {
        InspectContainerResponse.ContainerState state = inspect().getState();
        Long code = state.getExitCodeLong();
        return Boolean.TRUE.equals(state.getRunning()) || "created".equals(state.getStatus()) || code == null
                ? OptionalInt.empty()
                : OptionalInt.of(code.intValue());
    }

    /** Sends its stop signal, kills it after its grace period, and returns once it has exited. */
    public void stop() {
        end(() -> client.stopContainerCmd(id).exec());
    }

    /** Returns once it has exited. */
    public void kill() {
        end(() -> client.killContainerCmd(id).exec());
    }

    private void end(Runnable request) {
        String failure = "it still runs";
        try {
            if (isRunning()) {
                request.run();
            }
        } catch (NotModifiedException ended) {
            return;
        } catch (DockerException e) {
            failure = DockerErrorText.of(e); // The engine also refuses if the container has just exited.
        }
        if (!Await.until(Clock.system(), EXIT_TIMEOUT, POLL, () -> !isRunning())) {
            throw new ProviderException(inspect().getName().substring(1) + " cannot be stopped: " + failure, null);
        }
    }

    /** The last lines that it has printed since the second of its latest start. */
    public List<String> linesSinceStart(int lines) {
        InspectContainerResponse.ContainerState state = inspect().getState();
        if ("created".equals(state.getStatus())) {
            return List.of();
        }
        long start = OffsetDateTime.parse(Objects.requireNonNull(state.getStartedAt()))
                .toEpochSecond();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try {
            ContainerLogReader.copy(client.logContainerCmd(id).withSince((int) start), lines, output);
        } catch (DockerException | IOException e) {
            return List.of("its log cannot be read: " + e.getMessage());
        }
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** Copies a file from another container to the same absolute path, with its owner and mode. */
    public void copyFrom(EngineContainer other, String path) {
        try (InputStream archive =
                client.copyArchiveFromContainerCmd(other.id, path).exec()) {
            client.copyArchiveToContainerCmd(id)
                    .withTarInputStream(archive)
                    .withRemotePath(path.substring(0, path.lastIndexOf('/') + 1))
                    .exec();
        } catch (DockerException | IOException e) {
            throw new ProviderException(path + " cannot be copied to the new container: " + e.getMessage(), e);
        }
    }

    private InspectContainerResponse inspect() {
        return client.inspectContainerCmd(id).exec();
    }
}
