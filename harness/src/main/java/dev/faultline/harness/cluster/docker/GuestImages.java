package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.faultline.harness.cluster.container.ImagePull;
import dev.faultline.harness.support.Digests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The images of one cluster's guests and neighbours. Each is looked up once. One that is given by name is kept under a
 * tag of the cluster's own, because a build or a pull may move its name, and the containerd image store then deletes the
 * old image even while containers use it.
 */
final class GuestImages {
    static final String REPOSITORY = "faultline/run";

    /** Podman puts a registry's name before the repository. */
    private static final Pattern KEPT = Pattern.compile("(?:[^/]+/)?" + REPOSITORY + ":(faultline-.+)\\.\\d+");

    private static final Pattern ID_OR_DIGEST = Pattern.compile("(sha256:)?[0-9a-f]{4,64}|.+@.+");

    /** The settings of an image that affect its containers. Labels do not, and often hold the time of the build. */
    private static final List<String> SETTINGS = List.of(
            "Cmd",
            "Entrypoint",
            "Env",
            "ExposedPorts",
            "Healthcheck",
            "Shell",
            "StopSignal",
            "User",
            "Volumes",
            "WorkingDir");

    private final DockerClient client;
    private final String network;
    private final List<String> tags = new ArrayList<>();
    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private final Map<String, InspectImageResponse> found = new ConcurrentHashMap<>();

    /** @param network the name of the cluster's network, which the tags contain */
    GuestImages(DockerClient client, String network) {
        this.client = client;
        this.network = network;
    }

    /** The tags in our repository, of clusters and of {@link HeldImages}. */
    static List<String> allTags(DockerClient client) {
        return client.listImagesCmd().withReferenceFilter(REPOSITORY).exec().stream()
                .flatMap(image -> Stream.of(Objects.requireNonNullElse(image.getRepoTags(), new String[0])))
                .filter(tag -> tag.startsWith(REPOSITORY + ":") || tag.contains("/" + REPOSITORY + ":"))
                .toList();
    }

    /** Those of the tags that belong to clusters, each with the name of its cluster's network. */
    static Map<String, String> tagsOfClusters(List<String> tags) {
        Map<String, String> networks = new TreeMap<>();
        for (String tag : tags) {
            Matcher kept = KEPT.matcher(tag);
            if (kept.matches()) {
                networks.put(tag, kept.group(1));
            }
        }
        return networks;
    }

    /** An ID or a digest cannot move. Such an image may have no tag, and removing ours would then delete it. */
    static boolean isIdOrDigest(String image) {
        return ID_OR_DIGEST.matcher(image).matches();
    }

    /** The tags that this cluster has asked for, latest first, because an image may be based on an earlier one. */
    synchronized List<String> tags() {
        return List.copyOf(tags);
    }

    /** Inspects the image, and pulls it first if it is not present. */
    InspectImageResponse of(String image) {
        return found.computeIfAbsent(image, this::keep);
    }

    private InspectImageResponse keep(String image) {
        InspectImageResponse present = required(client, image);
        if (isIdOrDigest(image)) {
            return present;
        }
        String tag = nextTag();
        client.tagImageCmd(image, REPOSITORY, tag).exec();
        return client.inspectImageCmd(REPOSITORY + ":" + tag).exec();
    }

    /** Keeps the files that a container has outside its volumes as an image of this cluster, and returns its ID. */
    String commit(String container) {
        String image = client.commitCmd(container)
                .withRepository(REPOSITORY)
                .withTag(nextTag())
                .exec();
        committed.add(image);
        return image;
    }

    boolean isCommitted(String imageId) {
        return committed.contains(imageId);
    }

    private synchronized String nextTag() {
        String tag = network + "." + (tags.size() + 1);
        tags.add(0, REPOSITORY + ":" + tag);
        return tag;
    }

    /** The image as it is now; it is pulled if it is not present. */
    static InspectImageResponse required(DockerClient client, String image) {
        try {
            return client.inspectImageCmd(image).exec();
        } catch (NotFoundException missing) {
            ImagePull.run(client, image, Optional.empty(), line -> {});
            return client.inspectImageCmd(image).exec();
        }
    }

    /** A digest of the image's layers and configuration. In the containerd store, even a cached build changes its ID. */
    static String content(InspectImageResponse image) {
        Map<String, Object> content = new TreeMap<>();
        content.put("RootFS", String.valueOf(image.getRawValues().get("RootFS")));
        if (image.getRawValues().get("Config") instanceof Map<?, ?> config) {
            // Engines report an unset value as null or as an empty string, or leave it out.
            SETTINGS.forEach(key -> content.put(key, Objects.toString(config.get(key), "")));
        }
        return "sha256:"
                + HexFormat.of()
                        .formatHex(Digests.sha256().digest(content.toString().getBytes(StandardCharsets.UTF_8)));
    }
}
