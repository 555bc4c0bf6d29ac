package dev.faultline.compose.file;

import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Resolves {@code extends}. The base service may be in another file, whose paths are relative to its own directory. */
record ExtendsResolver(Setting services, SourceFiles sources, YamlLoader reading) {
    private static final String EXTENDS = "extends";
    private static final int GENERATIONS_MAX = 20;

    /** The service with all its inherited settings. */
    Setting whole(Setting service) {
        return whole(service, services, 0);
    }

    private Setting whole(Setting service, Setting among, int generation) {
        if (service.isEmpty() || service.get(EXTENDS).isEmpty()) {
            return service;
        }
        Setting from = service.need(EXTENDS);
        if (generation > GENERATIONS_MAX) {
            throw from.wrong("forms a cycle, or a chain of more than " + GENERATIONS_MAX + " services");
        }
        if (!from.isText()) {
            from.allow(List.of("service", "file"));
        }
        Setting named = from.isText() ? from : from.need("service");
        Setting others =
                from.isText() ? among : from.get("file", this::services).orElse(among);
        Setting parent =
                others.get(named.text()).orElseThrow(() -> named.wrong("there is no service named " + named.text()));
        return whole(parent, others, generation + 1).without(EXTENDS).withService(service.without(EXTENDS));
    }

    private Setting services(Setting other) {
        Path path = SourceFiles.file(other);
        Project here = other.project();
        Project extended = here.in(Objects.requireNonNull(path.getParent()), here.variables());
        return reading.read(path, sources.named(path), extended).stream()
                .reduce(Setting::withFile)
                .orElseThrow()
                .need("services");
    }
}
