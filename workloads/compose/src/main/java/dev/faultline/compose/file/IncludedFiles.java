package dev.faultline.compose.file;

import dev.faultline.compose.yaml.EnvFile;
import dev.faultline.compose.yaml.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The files that a file includes. Each is a project of its own, with its directory and its variables. The including file overrides what
 * they declare.
 *
 * @param way the chain of includes that has led to this file, for detecting cycles
 */
record IncludedFiles(SourceFiles sources, YamlLoader reading, List<Path> way) {
    private static final String INCLUDE = "include";
    private static final int DEPTH_MAX = 50;

    /** Only these sections are included. Others, such as {@code x-faultline}, apply to their own file alone. */
    private static final List<String> DECLARED = List.of("services", "networks", "volumes", "configs", "secrets");

    /** The file with all that it includes. */
    Setting whole(Setting file) {
        if (file.get(INCLUDE).isEmpty()) {
            return file;
        }
        Setting own = file.without(INCLUDE);
        return file.need(INCLUDE).items().stream()
                .map(this::declared)
                .reduce(Setting::withInclude)
                .map(included -> included.withFile(own))
                .orElse(own);
    }

    private Setting declared(Setting include) {
        boolean alone = include.isText();
        if (!alone) {
            include.allow(List.of("path", "project_directory", "env_file"));
        }
        List<Path> files = (alone ? include : include.need("path"))
                .each().stream().map(SourceFiles::file).toList();
        if (files.isEmpty()) {
            throw include.wrong("path is missing");
        }
        if (way.contains(files.get(0))) {
            throw include.wrong("forms a cycle of includes with " + sources.named(files.get(0)));
        }
        if (way.size() > DEPTH_MAX) {
            throw include.wrong("files are included more than " + DEPTH_MAX + " levels deep");
        }
        SourceFiles included = sources.others(files);
        Path folder = alone
                ? included.folder()
                : include.get("project_directory", SourceFiles::path).orElseGet(included::folder);
        Map<String, String> variables = variables(include, folder);
        Setting file = included.read(include.project().in(folder, variables), reading, way);
        file.allow(ComposeFile.TOP);
        Setting declared = file;
        for (Setting setting : file.entries()) {
            declared = DECLARED.contains(setting.name()) ? declared : declared.without(setting.name());
        }
        return declared.changed(entry -> entry.name().equals("services") && entry.hasEntries()
                ? entry.changed(IncludedFiles::withContext)
                : entry);
    }

    /** A build's default context stays the included project's directory, even if another file changes that build. */
    private static Setting withContext(Setting service) {
        return service.hasEntries()
                ? service.changed(
                        key -> key.name().equals("build") && key.hasEntries() ? key.withDefault("context", ".") : key)
                : service;
    }

    /** The variables of the including project override those in the included project's env files. */
    private static Map<String, String> variables(Setting include, Path folder) {
        Map<String, String> around = include.project().variables();
        Map<String, String> known = new LinkedHashMap<>();
        List<Setting> named = include.isText()
                ? List.of()
                : include.get("env_file").map(Setting::each).orElse(List.of());
        for (Setting file : named) {
            Path path = SourceFiles.path(file);
            if (!Files.exists(path)) {
                throw file.wrong("file not found: " + path);
            }
            known.putAll(EnvFile.read(path, file.text(), include.project()::variable, known));
        }
        Path dotEnv = folder.resolve(".env");
        if (named.isEmpty() && Files.isRegularFile(dotEnv)) {
            known.putAll(EnvFile.read(dotEnv, dotEnv.toString(), include.project()::variable));
        }
        known.putAll(around);
        return known;
    }
}
