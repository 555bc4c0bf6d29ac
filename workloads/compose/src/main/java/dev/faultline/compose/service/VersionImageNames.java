package dev.faultline.compose.service;

import dev.faultline.compose.yaml.Setting;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Changes the second version of a stack so that its builds take no name that means another image. */
public final class VersionImageNames {
    private static final String IMAGE = "image";
    private static final String BUILD = "build";
    private static final String POLICY = "pull_policy";

    private VersionImageNames() {}

    /**
     * A service that names another image but has inherited its build uses that image, as the build would replace a release with the
     * present source. A different build under a name that the first version uses gets a new name, for all services that refer to it.
     *
     * @param top the second version
     * @param first the services of the first version
     * @param suffix ends the new names
     */
    public static Setting apart(Setting top, Map<String, Service> first, String suffix) {
        Map<String, String> renamed = new HashMap<>();
        for (Setting service : top.need("services").entries()) {
            if (build(service).isPresent() && !inheritsBuild(service, first) && isNameTaken(service, first)) {
                renamed.put(nameOf(service), ServiceImage.generatedName(service) + "-" + suffix);
            }
        }
        return top.changed(part -> !part.name().equals("services")
                ? part
                : part.changed(service -> service.hasEntries() ? changed(service, first, renamed) : service));
    }

    private static Setting changed(Setting service, Map<String, Service> first, Map<String, String> renamed) {
        Service twin = first.get(service.name());
        if (twin != null && inheritsBuild(service, first)) {
            return nameOf(service).equals(nameOf(twin.at()))
                    ? service
                    : service.without(BUILD).without(POLICY);
        }
        String name = renamed.get(nameOf(service));
        return name == null ? service : withImage(service, name);
    }

    /** The service with this image in the place of its own, and without a build. */
    public static Setting onlyImage(Setting service, String image) {
        return withImage(service.without(BUILD), image);
    }

    private static Setting withImage(Setting service, String image) {
        return service.without(POLICY).without(IMAGE).withDefault(IMAGE, image);
    }

    private static boolean inheritsBuild(Setting service, Map<String, Service> first) {
        Service twin = first.get(service.name());
        return twin != null && build(service).isPresent() && build(service).equals(build(twin.at()));
    }

    private static boolean isNameTaken(Setting service, Map<String, Service> first) {
        return first.values().stream()
                .anyMatch(other -> nameOf(other.at()).equals(nameOf(service))
                        && !build(other.at()).equals(build(service))
                        && other.image().source().equals(other.image()));
    }

    private static Optional<Object> build(Setting service) {
        return service.hasEntries()
                ? service.get(BUILD).map(build -> Objects.requireNonNull(build.plain()))
                : Optional.empty();
    }

    private static String nameOf(Setting service) {
        return ServiceImage.shortName(service.get(IMAGE, Setting::text)
                .filter(name -> !name.isEmpty())
                .orElseGet(() -> ServiceImage.generatedName(service)));
    }
}
