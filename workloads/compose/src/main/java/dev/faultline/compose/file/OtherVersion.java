package dev.faultline.compose.file;

import dev.faultline.compose.service.VersionImageNames;
import dev.faultline.compose.yaml.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The version of a stack that is not the Compose file's own.
 *
 * @param file it has the project and the section of the Compose file, and the variables that either version lacks
 * @param written its document before the variables were filled in, if that is known
 * @param overrides the files that turn the Compose file into it; none if the setting holds it whole
 */
public record OtherVersion(UpgradeSetting setting, ComposeFile file, Optional<Setting> written, List<Path> overrides) {

    /**
     * Reads the version that a file's setting {@code upgrade} names; empty without that setting. The variables that it looks up are added
     * to those of the file.
     *
     * @throws IllegalArgumentException with a one-line message that names the file, line, setting and allowed values
     */
    public static Optional<OtherVersion> of(ComposeFile own, SourceFiles sources, Map<String, String> environment) {
        return UpgradeSetting.in(own.top())
                .map(setting -> setting.source().hasEntries()
                        ? whole(setting, own, sources)
                        : overriding(setting, own, sources, environment));
    }

    private static OtherVersion whole(UpgradeSetting setting, ComposeFile own, SourceFiles sources) {
        Setting top = setting.source();
        top.allow(ComposeFile.TOP.stream()
                .filter(key -> !key.equals(ComposeFile.SECTION))
                .toList());
        Optional<Setting> written = sources.unfilled(own.project())
                .flatMap(file -> file.get(ComposeFile.SECTION))
                .flatMap(section -> section.get(UpgradeSetting.KEY))
                .flatMap(upgrade -> upgrade.get(top.name()));
        return new OtherVersion(setting, beside(own, top, Set.of(), setting), written, List.of());
    }

    private static OtherVersion overriding(
            UpgradeSetting setting, ComposeFile own, SourceFiles sources, Map<String, String> environment) {
        List<Path> overrides =
                setting.source().each().stream().map(SourceFiles::file).toList();
        if (overrides.isEmpty()) {
            throw setting.source().wrong("must name an override file");
        }
        if (overrides.stream()
                .anyMatch(path -> String.valueOf(path.getFileName()).matches("\\.env(\\..*)?(?<!\\.ya?ml)|.*\\.env"))) {
            throw setting.source()
                    .wrong(
                            "must be a Compose file such as services: {app: {image: \"app:2\"}}, not a file of variables");
        }
        SourceFiles all = sources.followedBy(overrides);
        ComposeFile merged = ComposeFile.read(all, environment);
        if (!Objects.equals(section(merged).plain(), section(own).plain())) {
            throw setting.source()
                    .wrong("its file changes " + ComposeFile.SECTION
                            + ", which both versions share: move those settings to the Compose file");
        }
        ComposeFile file = beside(own, merged.top(), merged.missing(), setting);
        own.referenced().addAll(merged.referenced());
        return new OtherVersion(setting, file, all.unfilled(own.project()), overrides);
    }

    private static Setting section(ComposeFile file) {
        return file.top().need(ComposeFile.SECTION);
    }

    private static ComposeFile beside(ComposeFile own, Setting document, Set<String> missing, UpgradeSetting setting) {
        Setting top = VersionImageNames.apart(
                        document, own.services(), setting.version().word())
                .without(ComposeFile.SECTION)
                .withFile(section(own).without(UpgradeSetting.KEY).under(ComposeFile.SECTION));
        if (top.need("services").entries().stream()
                .anyMatch(service ->
                        service.hasEntries() && service.get("profiles").isPresent())) {
            own.referenced().add("COMPOSE_PROFILES");
        }
        Set<String> unset = new TreeSet<>(own.missing());
        unset.addAll(missing);
        return new ComposeFile(own.project(), top, ComposeFile.services(top, own.project()), unset, own.referenced());
    }

    /** Its name in messages if its images do not tell it from the Compose file's version. */
    public String name() {
        return overrides.isEmpty()
                ? UpgradeSetting.KEY + "." + setting.source().name()
                : overrides.stream()
                        .map(path -> String.valueOf(path.getFileName()))
                        .collect(Collectors.joining(","));
    }
}
