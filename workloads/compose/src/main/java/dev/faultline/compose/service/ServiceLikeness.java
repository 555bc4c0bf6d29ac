package dev.faultline.compose.service;

import dev.faultline.compose.yaml.Setting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether two versions of a service give the same containers, apart from their images. */
public final class ServiceLikeness {
    /** These do not reach the container, or are compared by what they resolve to. */
    private static final List<String> LEFT_OUT = Stream.of(
                    List.of("image", "build", "pull_policy", "pull_refresh_after", "profiles", "extends"),
                    List.of("attach", "develop", "logging", "labels", "label_file"),
                    Environment.KEYS,
                    Mounts.KEYS,
                    DependsOnCondition.KEYS)
            .flatMap(List::stream)
            .toList();

    private ServiceLikeness() {}

    public static boolean haveSameSettings(Service one, Service other) {
        return settings(one.at()).equals(settings(other.at())) && one.mounts().isLike(other.mounts());
    }

    private static Map<String, @Nullable Object> settings(Setting service) {
        Map<String, @Nullable Object> settings = new TreeMap<>();
        service.entries().stream()
                .filter(entry -> !entry.isEmpty() && !entry.name().startsWith("x-") && !LEFT_OUT.contains(entry.name()))
                .forEach(entry -> settings.put(entry.name(), entry.plain()));
        settings.put("environment", Environment.variables(service));
        settings.put("labels", ProcessSettings.labels(service));
        return settings;
    }
}
