package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.command.InspectImageResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The images that a cluster's containers have run, as facts for the stored run. The keys {@code container.n1} and {@code content.n1}
 * describe the image that came last for the first time, and {@code replaced.1.n1} is the earliest of the others.
 */
final class TestedImages {
    private final GuestImages images;
    private final Map<String, List<Image>> byContainer = new HashMap<>();

    private record Image(String description, String content) {}

    TestedImages(GuestImages images) {
        this.images = images;
    }

    /** @param name the image's name in messages */
    void note(String container, String image, String name) {
        InspectImageResponse inspected = images.of(image);
        String id = String.valueOf(inspected.getId());
        Image noted = new Image(id.equals(name) ? id : id + " (" + name + ")", GuestImages.content(inspected));
        synchronized (this) {
            List<Image> known = byContainer.computeIfAbsent(container, any -> new ArrayList<>());
            if (!known.contains(noted)) {
                known.add(noted);
            }
        }
    }

    synchronized Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>();
        byContainer.forEach((container, known) -> {
            Image last = known.get(known.size() - 1);
            facts.put("container." + container, last.description());
            facts.put("content." + container, last.content());
            for (int number = 1; number < known.size(); number++) {
                facts.put(
                        "replaced." + number + "." + container,
                        known.get(number - 1).description());
            }
        });
        return facts;
    }
}
