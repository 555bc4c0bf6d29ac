package dev.faultline.compose.file;

import dev.faultline.compose.service.Service;
import dev.faultline.compose.service.ServiceImage;
import dev.faultline.compose.service.ServiceLikeness;
import dev.faultline.compose.service.Volumes;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.system.version.StackVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The two versions of a stack. They agree on the volumes' names, and share each image that both get in the same way. */
public record VersionPair(ComposeFile old, ComposeFile next) {

    /** Reads both documents as versions of this file, whose images they share too. */
    public static VersionPair of(ComposeFile own, Setting old, Setting next) {
        Volumes volumes = new Volumes(old, ComposeFile.enabled(old, own.project()));
        Volumes later = volumes.sharedWith(next, ComposeFile.enabled(next, own.project()));
        return new VersionPair(own.version(old, volumes), own.version(next, later));
    }

    public ComposeFile in(StackVersion version) {
        return version == StackVersion.OLD ? old : next;
    }

    /** Empty if that version runs no container of the service. */
    public Optional<Service> service(String name, StackVersion version) {
        return Optional.ofNullable(in(version).services().get(name)).filter(service -> service.replicas() > 0);
    }

    /** The service in each version that runs it. */
    public Stream<Service> both(String name) {
        return Stream.of(StackVersion.values()).flatMap(version -> service(name, version).stream());
    }

    /** The services that either version runs, in the order of the files. */
    public List<String> names() {
        return Stream.of(next, old)
                .flatMap(file -> file.services().keySet().stream())
                .distinct()
                .filter(name -> both(name).findAny().isPresent())
                .toList();
    }

    /** Compares the images by their IDs, for which it may have to pull or build them. */
    public boolean isChanged(String name) {
        List<Service> both = both(name).toList();
        return differInSettings(both)
                || !both.get(0).image().ready().equals(both.get(1).image().ready());
    }

    /** The same without the engine: it compares how the images are found or built. */
    public boolean isDeclaredDifferently(String name) {
        List<Service> both = both(name).toList();
        return differInSettings(both)
                || !both.get(0).image().isMadeLike(both.get(1).image());
    }

    /** The targets at which both versions of a service mount the same directory of this machine, which may hide the image's code. */
    public List<String> sharedDirectories(String name) {
        List<Service> both = both(name).toList();
        return both.size() < 2
                ? List.of()
                : both.get(0).mounts().directoriesSharedWith(both.get(1).mounts());
    }

    private static boolean differInSettings(List<Service> both) {
        return both.size() < 2 || !ServiceLikeness.haveSameSettings(both.get(0), both.get(1));
    }

    /** Pulls and builds all images, and returns the names of those that needed a command. The pulls come first, as a build may move a name. */
    public List<String> makeImages(Consumer<String> progress) {
        List<String> made = new ArrayList<>();
        Stream.of(old, next)
                .forEach(file -> ServiceImage.pullMissing(file.services().values(), progress));
        Stream.of(old, next).forEach(file -> made.addAll(file.makeImages()));
        return made.stream().distinct().toList();
    }
}
