package dev.faultline.compose.file;

import dev.faultline.compose.yaml.ResolvedYamlWriter;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.store.launch.ComposeInputs;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites a Compose file so that it works in another directory and holds no private value, and finds the files that it uses. */
public final class PortableFileRewriter {
    /** The settings whose whole value is a local path. An item of a list has an empty key. */
    private static final Pattern PATH = Pattern.compile("services/[^/]+/((env|label)_file(/|/?/path)?|build(/context)?)"
            + "|(configs|secrets)/[^/]+/file|volumes/[^/]+/driver_opts/device"
            + "|x-faultline/(tls/[a-z]+-file|(password|token)/file|monitoring/alert-rules/?)");

    /** Paths such as Docker's socket and the time zone are those of whichever machine runs the test. */
    private static final Pattern OF_MACHINE =
            Pattern.compile("/|/(dev|etc|lib|proc|run|sys|usr|var/(run|log|lib/docker))(/.*)?");

    private static final Pattern WORD = Pattern.compile("[^\\s\"'=:,;]+");

    /** A setting's name, a line break, the part of its value that is no secret, and the rest. Other first words may begin a passphrase. */
    private static final Pattern SCHEME = Pattern.compile(
            "(?i)(?:.*authorization\\n[a-z]+ +|.*cookie\\n[\\w.-]+=|.*\\n(?:bearer|basic|token) +)(.+)");

    private final ComposeFile file;
    private final Path directory;
    private final Set<String> paths = new TreeSet<>();
    private final Set<String> secretNames = new TreeSet<>();
    private final Map<String, String> nameOfSecret = new HashMap<>();
    private int unnamedSecrets;

    private PortableFileRewriter(ComposeFile file) {
        this.file = file;
        this.directory = file.project().path(".");
    }

    public static ComposeInputs of(
            ComposeFile file, SourceFiles sources, SecretFinder secrets, RecordedVariables variables) {
        PortableFileRewriter portable = new PortableFileRewriter(file);
        // A secret from .env is recorded as unset.
        Stream.concat(variables.secret().stream(), variables.unset().stream())
                .filter(name -> !name.startsWith("COMPOSE_"))
                .forEach(portable::addVariable);
        Set<String> hidden = Set.copyOf(portable.secretNames);
        String text = ResolvedYamlWriter.withVariables(secrets.masked(
                PortableFileRewriter::explicit,
                hidden,
                version -> (value, masked) -> portable.rewritten(version, value, masked)));
        return new ComposeInputs(
                portable.directory.toString(),
                text,
                List.copyOf(portable.secretNames),
                List.copyOf(portable.paths),
                sources.followedBy(secrets.overrides()).paths().stream()
                        .map(portable::relative)
                        .toList());
    }

    /** The document with the defaults that depend on its directory. */
    private static Setting explicit(ComposeFile version) {
        return version.top()
                .without("name")
                .withDefault("name", version.project().name())
                .changed(part ->
                        part.name().equals("services") ? part.changed(PortableFileRewriter::withContext) : part);
    }

    private void addVariable(String name) {
        String value = file.project().variables().getOrDefault(name, "");
        if (!value.isEmpty()) {
            secretNames.add(name);
            nameOfSecret.putIfAbsent(value, name);
        }
    }

    private static Setting withContext(Setting service) {
        return !service.hasEntries()
                ? service
                : service.changed(part ->
                        part.name().equals("build") && part.hasEntries() ? part.withDefault("context", ".") : part);
    }

    private String rewritten(ComposeFile version, SecretCandidate value, String masked) {
        String text = value.setting().text();
        return masked.equals(text) ? escaped(withRelativePaths(version, value)) : withVariables(value, masked);
    }

    private static String escaped(String text) {
        return text.replace("$", "$$");
    }

    /**
     * Replaces each placeholder with a variable, and uses the same variable for equal secrets. Nothing but a {@link #SCHEME}
     * is copied from the unmasked text, so the result cannot leak a secret.
     */
    private String withVariables(SecretCandidate value, String masked) {
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (MatchResult placeholder : Placeholders.in(masked)) {
            // A secret such as "Bearer ${TOKEN}" has the placeholder of its variable in it.
            String secret = Placeholders.revealed(Placeholders.revealed(placeholder.group()));
            String scheme = schemeBeforeVariable(value, secret);
            String name = nameOfSecret.computeIfAbsent(secret.substring(scheme.length()), any -> unusedName());
            secretNames.add(name);
            result.append(escaped(masked.substring(at, placeholder.start())));
            result.append(scheme).append("${").append(name).append("?}");
            at = placeholder.end();
        }
        return result.append(escaped(masked.substring(at))).toString();
    }

    /** A packed file, which may be packed again, has such variables already. */
    private String unusedName() {
        String name = "SECRET_" + ++unnamedSecrets;
        return secretNames.contains(name) || file.referenced().contains(name) ? unusedName() : name;
    }

    /** A header such as {@code Bearer ${TOKEN}} is masked as a whole, but the recipient has only the variable. Empty for other secrets. */
    private String schemeBeforeVariable(SecretCandidate value, String secret) {
        Matcher scheme = SCHEME.matcher(value.path().get(value.path().size() - 1) + "\n" + secret);
        if (!scheme.matches() || nameOfSecret.containsKey(secret)) {
            return "";
        }
        String token = scheme.group(1);
        return value.variables().contains(nameOfSecret.getOrDefault(token, ""))
                ? secret.substring(0, secret.length() - token.length())
                : "";
    }

    private String withRelativePaths(ComposeFile version, SecretCandidate value) {
        String key = String.join("/", value.path());
        String text = value.setting().text();
        if (key.startsWith("services/")
                && !version.services().containsKey(value.path().get(1))) {
            return text;
        }
        if (key.matches("services/[^/]+/volumes/") && text.matches("[./~].*:.*")) {
            int colon = text.indexOf(':');
            return moved(value, text.substring(0, colon)) + text.substring(colon);
        }
        if (key.matches("services/[^/]+/security_opt/") && text.matches("seccomp[=:].*")) {
            return "seccomp=" + moved(value, text.substring("seccomp=".length()));
        }
        if (PATH.matcher(key).matches()
                || (key.matches("services/[^/]+/volumes//(source|src)") && !isVolume(version, text))) {
            return moved(value, text);
        }
        if (!key.startsWith(ComposeFile.SECTION + "/")) {
            return text;
        }
        // Any word of a client program or of another local command may name a file of the project.
        return WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(inCommand(value, word.group())));
    }

    private static boolean isVolume(ComposeFile version, String name) {
        return version.top().get("volumes").filter(Setting::hasEntries).stream()
                .flatMap(all -> all.entries().stream())
                .anyMatch(volume -> volume.name().equals(name));
    }

    private String inCommand(SecretCandidate value, String word) {
        Optional<Path> path = existing(value, word)
                .filter(found -> Files.isRegularFile(found)
                        || word.contains("/")
                        || (value.path().contains("local") && !word.matches("\\.+")))
                .filter(found ->
                        !word.matches("[/~].*") || (found.startsWith(directory) && Files.isRegularFile(found)));
        path.map(this::relative).ifPresent(paths::add);
        return path.filter(any -> word.startsWith("/")).map(this::relative).orElse(word);
    }

    /** Notes a path, and returns it relative to the project. */
    private String moved(SecretCandidate value, String written) {
        Optional<String> path = existing(value, written)
                .filter(found -> found.startsWith(directory)
                        || !OF_MACHINE.matcher(written).matches())
                .map(this::relative);
        path.ifPresent(paths::add);
        return path.orElse(written);
    }

    private static Optional<Path> existing(SecretCandidate value, String written) {
        try {
            return Optional.of(value.setting().project().path(written))
                    .filter(path -> !written.isEmpty() && (Files.isRegularFile(path) || Files.isDirectory(path)));
        } catch (InvalidPathException e) {
            return Optional.empty(); // The word is no path.
        }
    }

    private String relative(Path path) {
        Path relative = directory.relativize(path.toAbsolutePath().normalize());
        return relative.startsWith("..") ? relative.toString() : "./" + relative;
    }
}
