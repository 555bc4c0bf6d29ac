package dev.faultline.compose.file;

import dev.faultline.compose.service.PrivateVariables;
import dev.faultline.compose.yaml.EnvFile;
import dev.faultline.compose.yaml.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The variables that a project gets from env files: from {@code .env}, or the files that {@code COMPOSE_ENV_FILES} names
 * instead, and from its private one.
 */
public final class DotEnv {
    private DotEnv() {}

    /** Reads the variables of a directory's env files. The environment overrides them. */
    static Map<String, String> over(Path folder, Map<String, String> environment) {
        return over(folder, environment, name -> {});
    }

    /** @param referenced gets the name of each variable that the files refer to */
    static Map<String, String> over(Path folder, Map<String, String> environment, Consumer<String> referenced) {
        Function<String, @Nullable String> outside = name -> {
            referenced.accept(name);
            return environment.get(name);
        };
        Map<String, String> known = new LinkedHashMap<>();
        for (Path file : files(folder, environment)) {
            known = EnvFile.read(file, file.toString(), outside, known);
        }
        known.putAll(environment);
        return known;
    }

    private static List<Path> files(Path folder, Map<String, String> environment) {
        String named = environment.getOrDefault("COMPOSE_ENV_FILES", "");
        if (!named.isEmpty()) {
            return List.of(named.split(",")).stream().map(folder::resolve).toList();
        }
        Path dotEnv = folder.resolve(".env");
        boolean disabled =
                environment.getOrDefault("COMPOSE_DISABLE_ENV_FILE", "").matches("(?i)1|t|true");
        return disabled || !Files.isRegularFile(dotEnv) ? List.of() : List.of(dotEnv);
    }

    /**
     * Rejects a section whose {@link PrivateVariables} are not all set, because its client would send question marks.
     *
     * @param written the file before its variables were filled in
     * @throws IllegalArgumentException with one line that names each variable without a value
     */
    public static void requirePrivateVariables(ComposeFile file, Optional<Setting> written) {
        Set<String> missing = new LinkedHashSet<>();
        SecretCandidate.map(file.top(), written, value -> {
            String text = value.setting().text();
            // The section with which init and record start the stack is not the written one, and has no question mark.
            if (value.path().get(0).equals(ComposeFile.SECTION) && text.contains("?")) {
                missing.addAll(PrivateVariables.namesIn(value.written()));
            }
            return text;
        });
        missing.removeIf(
                name -> !file.project().variables().getOrDefault(name, "").isEmpty());
        if (!missing.isEmpty()) {
            throw file.top()
                    .need(ComposeFile.SECTION)
                    .wrong("needs a value for " + String.join(", ", missing) + "; set "
                            + (missing.size() == 1 ? "it" : "them") + ", or copy the file that init wrote into "
                            + PrivateVariables.VARIABLE + " or to "
                            + new PrivateVariables(file.project().folder()).file());
        }
    }
}
