package dev.faultline.compose.file;

import dev.faultline.compose.section.DeclaredTest;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.store.RecordedVariables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The variables that decide which system a Compose file describes. A value from {@code .env} is recorded like one from the shell, so that a
 * repetition has it even if that file has changed. A private value from {@code .env} is recorded as unset, so that a repetition reads it there again.
 */
public final class UsedVariables {
    private static final String FILE = "COMPOSE_FILE";
    private static final String SEPARATOR = "COMPOSE_PATH_SEPARATOR";
    private static final String NO_DOT_ENV = "COMPOSE_DISABLE_ENV_FILE";

    /**
     * Variables that are recorded with the shell's value. Faultline overwrites the project's name with the resolved
     * one, and the other two take effect before {@code .env} is read.
     */
    private static final List<String> OF_SHELL = List.of("COMPOSE_PROJECT_NAME", "COMPOSE_ENV_FILES", NO_DOT_ENV);

    private UsedVariables() {}

    /**
     * Records the variables that were looked up so far, and those that select files and profiles.
     *
     * @param shell the environment of this process
     */
    public static RecordedVariables of(
            ComposeFile file, SourceFiles sources, Map<String, String> shell, SecretFinder secrets) {
        Map<String, String> known = file.project().variables();
        Set<String> names = names(file, shell);
        names.forEach(name -> secrets.addVariable(name, known.getOrDefault(name, "")));
        // A test may pass a secret on under a harmless name.
        DeclaredTest.allIn(file.top().need(ComposeFile.SECTION)).stream()
                .flatMap(test -> test.variables().inherited().stream())
                .forEach(name -> secrets.addVariable(name, known.getOrDefault(name, "")));
        secrets.addUnreferenced(shell.keySet());
        Map<String, String> values = new HashMap<>();
        Set<String> unset = new HashSet<>();
        Set<String> secret = new HashSet<>();
        for (String name : names) {
            String value = (OF_SHELL.contains(name) ? shell : known).get(name);
            if (value == null) {
                unset.add(name);
            } else if (name.equals(FILE)) {
                values.put(name, files(value, known.getOrDefault(SEPARATOR, ""), sources));
            } else if (OF_SHELL.contains(name) || !secrets.isSecret(name, value)) {
                values.put(name, value);
            } else if (shell.containsKey(name)) {
                secret.add(name);
            } else {
                unset.add(name);
                if (!shell.containsKey(NO_DOT_ENV)) {
                    unset.add(NO_DOT_ENV);
                }
            }
        }
        return new RecordedVariables(values, unset, secret);
    }

    /**
     * Returns the names to record. To keep the printed command short, it omits those of Compose's own variables that
     * cannot affect this system.
     */
    private static Set<String> names(ComposeFile file, Map<String, String> shell) {
        Set<String> names = new HashSet<>(file.referenced());
        names.addAll(OF_SHELL);
        names.add(FILE);
        if (!shell.containsKey(NO_DOT_ENV)) {
            names.remove(NO_DOT_ENV);
        }
        if (file.project().variables().containsKey(FILE)) {
            names.add(SEPARATOR);
        }
        if (file.top().need("services").entries().stream()
                .anyMatch(service -> service.get("profiles", Setting::texts).isPresent())) {
            names.add("COMPOSE_PROFILES");
        }
        // Skip PWD, which is always the file's directory, and names that env(1) cannot set.
        names.removeIf(name -> name.equals("PWD") || !name.matches("[^-=\\p{Cntrl}][^=\\p{Cntrl}]*"));
        return names;
    }

    /** A list that was found from the working directory is made absolute, since a repetition may start elsewhere. */
    private static String files(String listed, String given, SourceFiles sources) {
        String separator = given.isEmpty() ? ":" : given;
        List<Path> fromHere = Stream.of(listed.split(Pattern.quote(separator)))
                .map(name -> Path.of(name).toAbsolutePath().normalize())
                .toList();
        return fromHere.equals(sources.paths())
                        && !sources.start().equals(Path.of("").toAbsolutePath())
                ? fromHere.stream().map(Path::toString).collect(Collectors.joining(separator))
                : listed;
    }
}
