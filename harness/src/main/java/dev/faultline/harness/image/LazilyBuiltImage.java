package dev.faultline.harness.image;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.Guest;
import dev.faultline.harness.cluster.docker.ImageBuild;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The same image on every node, built from a directory on first use. */
final class LazilyBuiltImage implements Guest, Function<Node, Guest> {
    private final Path folder;
    private @Nullable String id;

    LazilyBuiltImage(Path folder) {
        this.folder = folder;
    }

    @Override
    public Guest apply(Node node) {
        return this;
    }

    List<String> imageIds() {
        return List.of(image().replaceFirst("^sha256:(.{12}).*", "$1") + " of " + folder);
    }

    @Override
    public synchronized String image() {
        if (id == null) {
            id = ImageBuild.of(folder);
        }
        return id;
    }
}
