package dev.faultline.compose.service;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.faultline.harness.cluster.docker.DockerProvider;
import dev.faultline.harness.cluster.docker.ImageBuild;
import dev.faultline.harness.support.TimeoutScaling;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds, pulls or builds the images of one Compose file. Each is resolved to an ID once, so all clusters that are
 * created from the file run the same images, even if another job on the engine moves their names.
 */
public final class StackImages {
    /** How often an image is built while another job keeps moving the name of its base. */
    private static final int BUILDS_MAX = 5;

    /** The builds that can take turns for ever are cached, and therefore short. */
    private static final Duration PAUSE_MAX = TimeoutScaling.seconds(30);

    private final List<ServiceImage> images = new ArrayList<>();
    private final Map<Recipe, String> ids;

    /** The images that wait for their bases. Dockerfiles may refer to each other's earlier builds. */
    private final Set<Recipe> inProgress = new HashSet<>();

    /** Services with the same recipe share one image. */
    private record Recipe(String name, List<DockerImageCli> attempts) {
        Recipe(ServiceImage image) {
            this(ServiceImage.shortName(image.name()), image.attempts());
        }
    }

    public StackImages() {
        this(new HashMap<>());
    }

    private StackImages(Map<Recipe, String> ids) {
        this.ids = ids;
    }

    /** The images of another version of the file. One that has the same recipe in both is made once, and so has one ID. */
    public StackImages ofAnotherVersion() {
        return new StackImages(ids);
    }

    static boolean haveSameRecipe(ServiceImage one, ServiceImage other) {
        return new Recipe(one.source()).equals(new Recipe(other.source()));
    }

    synchronized void add(ServiceImage image) {
        images.add(image);
    }

    String id(ServiceImage image) {
        synchronized (ids) {
            return resolve(image);
        }
    }

    private String resolve(ServiceImage image) {
        ServiceImage source = sourceOf(image);
        Recipe recipe = new Recipe(source);
        String id = ids.get(recipe);
        if (id == null) {
            inProgress.add(recipe);
            try {
                id = source.isMade() ? make(source) : ImageBuild.hold(source.name());
            } finally {
                inProgress.remove(recipe);
            }
            ids.put(recipe, id);
        }
        return id;
    }

    /** A service that only names an image runs the one that another service builds or pulls under that name. */
    ServiceImage sourceOf(ServiceImage image) {
        if (image.isBuilt() || image.isAlwaysPulled()) {
            return image;
        }
        return last(image.name(), ServiceImage::isBuilt)
                .or(() -> last(image.name(), other -> other.isAlwaysPulled() && !image.isMade()))
                .orElse(image);
    }

    private Optional<ServiceImage> last(String name, Predicate<ServiceImage> wanted) {
        return images.stream()
                .filter(image -> ServiceImage.shortName(image.name()).equals(ServiceImage.shortName(name)))
                .filter(wanted)
                .reduce((earlier, later) -> later);
    }

    private String make(ServiceImage image) {
        String failure = "";
        for (DockerImageCli attempt : image.attempts()) {
            if (attempt.isBuild()) {
                return build(image.name(), attempt);
            }
            Optional<String> failed = run(image.name(), attempt);
            if (failed.isEmpty()) {
                return ImageBuild.hold(image.name());
            }
            failure = failed.get();
        }
        throw failed(image.name(), failure);
    }

    /** A Dockerfile finds its bases by name, so a build counts only if those names had our images before and after it. */
    private String build(String name, DockerImageCli build) {
        Map<String, String> bases = bases(build);
        Clock clock = Clock.system();
        Duration pause = Duration.ZERO;
        for (int builds = 0; builds < BUILDS_MAX; builds++) {
            // Two jobs that took the name back at once would spoil each other's builds in turn, so the loser waits.
            // With the containerd image store, even equal builds have different IDs.
            Await.until(clock, pause, pause, () -> false);
            long began = clock.nanos();
            moved(bases).forEach(base -> tag(String.valueOf(bases.get(base)), base));
            String id =
                    ImageBuild.holdTagged(tag -> run(name, build.withTag(tag)).ifPresent(why -> {
                        throw failed(name, why);
                    }));
            if (moved(bases).isEmpty()) {
                return id;
            }
            pause = Duration.ofNanos(Math.min(2 * (clock.nanos() - began), PAUSE_MAX.toNanos()));
        }
        throw failed(
                name,
                "another job has moved the name of its base " + String.join(" or ", bases.keySet()) + " during "
                        + BUILDS_MAX + " builds in a row; give that image another name in each job");
    }

    /** Builds the images of other services that the Dockerfile uses, and returns their IDs by name. */
    private Map<String, String> bases(DockerImageCli build) {
        Map<String, String> bases = new LinkedHashMap<>();
        for (String name : DockerfileImages.of(build.dockerfile(), build.pairs("--build-arg"))) {
            last(name, ServiceImage::isBuilt)
                    .filter(base -> !inProgress.contains(new Recipe(base)))
                    .ifPresent(base -> bases.put(base.name(), id(base)));
        }
        return bases;
    }

    private static List<String> moved(Map<String, String> idsByName) {
        return idsByName.keySet().stream()
                .filter(name -> !idNow(name).equals(Optional.ofNullable(idsByName.get(name))))
                .toList();
    }

    private static Optional<String> idNow(String name) {
        try {
            return Optional.ofNullable(
                    DockerProvider.client().inspectImageCmd(name).exec().getId());
        } catch (NotFoundException removed) {
            return Optional.empty();
        }
    }

    private static void tag(String id, String name) {
        DockerClient client = DockerProvider.client();
        int colon = name.lastIndexOf(':');
        boolean hasTag = colon > name.lastIndexOf('/');
        client.tagImageCmd(id, hasTag ? name.substring(0, colon) : name, hasTag ? name.substring(colon + 1) : "latest")
                .exec();
    }

    private static Optional<String> run(String name, DockerImageCli attempt) {
        try {
            return attempt.run(DockerProvider.commandVariables(), TimeoutScaling.IMAGE);
        } catch (IOException noCommand) {
            return new DockerImageApi(attempt).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + name + " was prepared", e);
        }
    }

    private static IllegalStateException failed(String name, String why) {
        return new IllegalStateException("image " + name + ": " + why);
    }
}
