package dev.faultline.compose.file;

import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.Variables;
import dev.faultline.compose.yaml.YamlFile;
import dev.faultline.harness.support.files.TextFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The Compose files of one system. Later files override earlier ones, and all paths are relative to the first file's
 * directory.
 *
 * @param word their name in commands
 * @param paths at least one
 * @param names their names in error messages, in the same order
 * @param start the directory of the file that the command names, where the user would run {@code docker compose}
 */
public record SourceFiles(String word, List<Path> paths, List<String> names, Path start) {
    public static final List<String> DEFAULT_NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    private static final List<String> OVERRIDE_NAMES = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    /**
     * Expands a path, or several separated by commas. If a file has one of Compose's default names, its override file
     * is added. If {@code COMPOSE_FILE} lists the file, all files of that list are used.
     */
    public static SourceFiles of(Path path, String name, Map<String, String> environment) {
        List<Path> listed = listedWith(path, environment);
        if (!listed.isEmpty()) {
            return new SourceFiles(
                    name,
                    listed,
                    listed.stream().map(file -> named(file, path, name)).toList(),
                    folder(path));
        }
        String word = name;
        List<Path> paths = new ArrayList<>(List.of(path));
        List<String> names = new ArrayList<>(List.of(name));
        if (!Files.exists(path) && path.toString().contains(",")) {
            String[] all = path.toString().split(",");
            paths.set(0, Path.of(all[0]));
            names.set(0, name.replaceFirst(",.*", ""));
            for (String other : List.of(all).subList(1, all.length)) {
                paths.add(
                        Files.exists(Path.of(other))
                                ? Path.of(other)
                                : paths.get(0).resolveSibling(other));
                names.add(besideFirst(paths, names));
            }
            word = String.join(",", names);
        } else if (DEFAULT_NAMES.contains(String.valueOf(path.getFileName()))) {
            OVERRIDE_NAMES.stream()
                    .map(path::resolveSibling)
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .ifPresent(over -> {
                        paths.add(over);
                        names.add(besideFirst(paths, names));
                    });
        }
        return new SourceFiles(word, List.copyOf(paths), List.copyOf(names), folder(paths.get(0)));
    }

    /** The files in {@code COMPOSE_FILE} if this one is among them, else none. */
    private static List<Path> listedWith(Path path, Map<String, String> environment) {
        if (!Files.isRegularFile(path)) {
            return List.of();
        }
        Map<String, String> known = DotEnv.over(folder(path), environment);
        String separator = known.getOrDefault("COMPOSE_PATH_SEPARATOR", "");
        List<String> listed = List.of(
                known.getOrDefault("COMPOSE_FILE", "").split(Pattern.quote(separator.isEmpty() ? ":" : separator)));
        return Stream.of(folder(path), Path.of("").toAbsolutePath())
                .map(from -> listed.stream()
                        .map(file -> from.resolve(file).normalize())
                        .toList())
                .filter(files -> files.contains(path.toAbsolutePath().normalize()))
                .findFirst()
                .orElse(List.of());
    }

    /** Returns the last path's name for error messages, based on the name of the first path. */
    private static String besideFirst(List<Path> paths, List<String> names) {
        return named(paths.get(paths.size() - 1), paths.get(0), names.get(0));
    }

    private static String named(Path path, Path first, String name) {
        return Path.of(name)
                .resolveSibling(folder(first).relativize(path.toAbsolutePath().normalize()))
                .normalize()
                .toString();
    }

    /** The name of another file in error messages. */
    String named(Path path) {
        return named(path, paths.get(0), names.get(0));
    }

    /** Other files, which describe a part of the system. */
    SourceFiles others(List<Path> others) {
        return new SourceFiles(word, others, others.stream().map(this::named).toList(), start);
    }

    /** These files, and then further ones that override them. */
    public SourceFiles followedBy(List<Path> overrides) {
        return new SourceFiles(
                word,
                Stream.concat(paths.stream(), overrides.stream()).toList(),
                Stream.concat(names.stream(), overrides.stream().map(this::named))
                        .toList(),
                start);
    }

    /** The merged files with their variables left in place; empty where their structure depends on a variable. */
    Optional<Setting> unfilled(Project project) {
        try {
            return Optional.of(read(project, new YamlLoader(any -> text -> text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The directory to which paths in the files are relative. */
    public Path folder() {
        return folder(paths.get(0));
    }

    private static Path folder(Path file) {
        return Optional.ofNullable(file.toAbsolutePath().normalize().getParent())
                .orElseThrow(() -> new IllegalArgumentException(file + ": is not a file"));
    }

    /**
     * The last value of a top-level setting, read before the services are; empty if it is absent or cannot be
     * interpolated.
     */
    String value(String setting, UnaryOperator<String> variables) {
        String value = "";
        for (int at = 0; at < paths.size(); at++) {
            Setting file = YamlFile.parse(TextFiles.read(paths.get(at), names.get(at)), names.get(at), text -> text);
            if (file.hasEntries()) {
                value = file.get(setting, Setting::text).orElse(value);
            }
        }
        try {
            return variables.apply(value);
        } catch (IllegalArgumentException e) {
            return ""; // the full read reports this error with its line
        }
    }

    /** Merges the files, and resolves {@code extends} and {@code include}. */
    public Setting read(Project project, YamlLoader reading) {
        return read(project, reading, List.of());
    }

    /** @param way the chain of includes that has led to these files */
    public Setting read(Project project, YamlLoader reading, List<Path> way) {
        List<Path> further = new ArrayList<>(way);
        further.add(paths.get(0).toAbsolutePath().normalize());
        IncludedFiles inclusion = new IncludedFiles(this, reading, further);
        return IntStream.range(0, paths.size())
                .mapToObj(at -> reading.read(paths.get(at), names.get(at), project))
                .flatMap(List::stream)
                .map(document -> inherited(inclusion.whole(document), reading))
                .reduce(Setting::withFile)
                .orElseThrow();
    }

    private Setting inherited(Setting file, YamlLoader reading) {
        return file.get("services").isEmpty()
                ? file
                : file.changed(entry -> entry.name().equals("services")
                        ? entry.changed(new ExtendsResolver(entry, this, reading)::whole)
                        : entry);
    }

    /** Resolves the path of another input. Its variables are substituted even if the rest of the file keeps them. */
    static Path path(Setting named) {
        Project project = named.project();
        return project.path(new Variables(project::variable).apply(named.text()));
    }

    /** Resolves such a path, and requires that it is a file. */
    static Path file(Setting named) {
        Path path = path(named);
        if (!Files.isRegularFile(path)) {
            throw named.wrong("file not found: " + path);
        }
        return path;
    }
}
