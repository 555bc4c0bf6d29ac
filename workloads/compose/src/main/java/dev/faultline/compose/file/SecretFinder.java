package dev.faultline.compose.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.compose.privacy.PrivateValueFinder;
import dev.faultline.compose.section.DeclaredTest;
import dev.faultline.compose.service.Environment;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the secrets of a Compose file, which their names and places reveal, and its {@linkplain PrivateValueFinder private values} to the
 * {@link Secrets} of the process.
 */
public final class SecretFinder {
    /** How much of a secret file is read. This is enough for keys and certificate chains. */
    private static final int FILE_BYTES_MAX = 64 * 1024;

    private static final String MARKER = "Xq0Marker";

    private final ComposeFile file;
    private final Optional<Setting> written;
    private final Optional<OtherVersion> other;
    private final PrivateValueFinder privateValues;
    private final Set<Secret> secrets = new HashSet<>();
    private final Set<String> givenToServices = new HashSet<>();

    /** The variables that are private, or are substituted into a secret. They are masked whatever their names are. */
    private final Map<String, String> variables = new HashMap<>();

    /**
     * The names of the project, its services and its images. A password such as {@code postgres} that equals one of
     * them cannot be masked everywhere, because it occurs in ordinary paths and log lines.
     */
    private final Set<String> names = new HashSet<>();

    private SecretFinder(ComposeFile file, Optional<Setting> written, Optional<OtherVersion> other) {
        this.file = file;
        this.written = written;
        this.other = other;
        this.privateValues = new PrivateValueFinder(
                file.top(), written, other.map(version -> version.file().top()));
    }

    public static SecretFinder of(ComposeFile file, SourceFiles sources) {
        return of(file, sources, Optional.empty());
    }

    /** Where the file's structure depends on a variable, secrets are found by their names and values alone. */
    public static SecretFinder of(ComposeFile file, SourceFiles sources, Optional<OtherVersion> other) {
        return new SecretFinder(file, sources.unfilled(file.project()).map(UpgradeSetting::removeFrom), other)
                .searchAll();
    }

    /** @param written the file before its variables were filled in, if that is known */
    public static SecretFinder of(ComposeFile file, Optional<Setting> written) {
        return new SecretFinder(file, written, Optional.empty()).searchAll();
    }

    private SecretFinder searchAll() {
        List<ComposeFile> versions = Stream.concat(
                        Stream.of(file), other.stream().map(OtherVersion::file))
                .toList();
        List<Service> services = versions.stream()
                .flatMap(version -> version.services().values().stream())
                .toList();
        privateValues.addAll(services, file.referenced());
        names.add(file.project().name());
        for (Service service : services) {
            names.add(service.name());
            service.at().get("image", Setting::text).ifPresent(image -> names.addAll(List.of(image.split("[/:@]"))));
        }
        SecretCandidate.map(without(file.top(), DeclaredTest.KEY::equals), written, this::search);
        other.ifPresent(version -> SecretCandidate.map(
                version.file().top().without(ComposeFile.SECTION), version.written(), this::search));
        services.forEach(service -> Environment.variables(service.at()).forEach(this::inContainer));
        versions.stream()
                .flatMap(version -> version.top().get("secrets").filter(Setting::hasEntries).stream())
                .flatMap(all -> all.entries().stream())
                .filter(Setting::hasEntries)
                .forEach(this::declared);
        return this;
    }

    private String search(SecretCandidate scalar) {
        String text = scalar.setting().text();
        for (Secret.Found found : scalar.secretsIn(text)) {
            String value = found.secret().value();
            add(found.secret());
            if (!scalar.path().get(0).equals(ComposeFile.SECTION) && !text.contains("://")) {
                givenToServices.add(value);
            }
        }
        Map<String, String> known = scalar.setting().project().variables();
        for (String name : scalar.variables()) {
            // Substitute a marker to see whether the variable becomes part of a secret. Its real value could match by
            // chance.
            String marked = scalar.with(each -> each.equals(name) ? MARKER : known.get(each));
            if (scalar.secretsIn(marked).stream()
                    .anyMatch(found -> found.secret().value().contains(MARKER))) {
                variable(name, known.getOrDefault(name, ""));
            }
        }
        return text;
    }

    private void inContainer(String name, String value) {
        if (Secret.isName(name)) {
            add(Secret.of(name, value));
            givenToServices.add(value);
        }
        Secret.in(value).forEach(found -> add(found.secret()));
    }

    private void declared(Setting secret) {
        Optional<String> variable =
                secret.get("environment").filter(Setting::isText).map(Setting::text);
        Optional<String> value = variable.map(secret.project().variables()::get);
        value.ifPresent(text -> variable(variable.orElseThrow(), text));
        value.or(() -> secret.get("file")
                        .filter(Setting::isText)
                        .map(Setting::path)
                        .flatMap(SecretFinder::content))
                .ifPresent(text -> {
                    add(new Secret(secret.name(), text.strip(), true));
                    givenToServices.add(text.strip());
                    Secret.in(text).forEach(found -> add(found.secret()));
                });
    }

    /** Empty for a binary file such as a key store, and for one that this user cannot read. */
    private static Optional<String> content(Path path) {
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(path)) {
            return Optional.of(new String(in.readNBytes(FILE_BYTES_MAX), UTF_8)).filter(text -> text.indexOf(0) < 0);
        } catch (IOException e) {
            throw new IllegalArgumentException(path + ": cannot be read: " + e.getMessage(), e);
        }
    }

    private void variable(String name, String value) {
        if (!value.isEmpty()) {
            variables.put(name, value);
            add(Secret.of(name, value));
        }
    }

    private void add(Secret found) {
        boolean anywhere =
                found.anywhere() && found.value().length() >= Secret.LENGTH_MIN && !names.contains(found.value());
        Secret secret = new Secret(found.name(), found.value(), anywhere);
        secrets.add(secret);
        Secrets.add(secret);
    }

    /** The file before its variables were filled in, if that is known. */
    public Optional<Setting> asWritten() {
        return written;
    }

    /** Adds the secrets of a variable that the file or a client program reads. */
    void addVariable(String name, String value) {
        if (Secret.isName(name)) {
            variable(name, value);
        }
        Secret.in(value).forEach(found -> add(found.secret()));
        if (privateValues.addVariable(name, file.project())) {
            variables.put(name, value);
        }
    }

    public boolean runsLocalPrograms() {
        return privateValues.runsLocalPrograms();
    }

    /**
     * Adds the variables that a program can get although the file does not refer to them. An image may contain the project's env files,
     * and a local program inherits the whole shell.
     */
    void addUnreferenced(Set<String> ofShell) {
        boolean inherited = privateValues.runsLocalPrograms();
        file.project().variables().keySet().stream()
                .filter(name -> inherited || !ofShell.contains(name))
                .sorted()
                .forEach(name -> privateValues.addVariable(name, file.project()));
    }

    /** Whether a variable that was added is private, is a secret or contains one. */
    boolean isSecret(String name, String value) {
        return variables.containsKey(name)
                || !Secret.in(value).isEmpty()
                || secrets.stream()
                        .filter(Secret::anywhere)
                        .anyMatch(secret -> value.contains(secret.value())
                                || Secret.decoded(value).orElse("").contains(secret.value()));
    }

    /** The value of the setting {@code password} or {@code token}, which is a secret wherever it comes from. */
    public String password(Setting setting) {
        String value = PasswordSetting.read(setting, file);
        add(Secret.of(setting.name(), value));
        return value;
    }

    /** Whether a service gets exactly this as a secret, and not as part of a URL. */
    public boolean isGivenToService(String value) {
        return givenToServices.contains(value);
    }

    /** The values that a password in the client's URL may have come from. */
    public Stream<String> candidates() {
        Stream<String> given = givenToServices.stream().flatMap(value -> {
            String encoded = URLEncoder.encode(value, UTF_8);
            return Stream.of(value, encoded, encoded.replace("+", "%20"));
        });
        return Stream.concat(given, variables.values().stream()).filter(value -> !value.isEmpty());
    }

    /** The file as plain lists and maps, with its secrets masked. */
    @Nullable
    public Object masked() {
        return masked(ComposeFile::top, Set.of(), version -> (scalar, masked) -> masked);
    }

    /**
     * The same with the other version in its setting, if there is one.
     *
     * @param document returns the document of a version
     * @param hidden further variables whose values are masked
     * @param change for a version, gets each text and its masked form, and returns what the result has in its place
     */
    @Nullable
    public Object masked(
            Function<ComposeFile, Setting> document,
            Set<String> hidden,
            Function<ComposeFile, BiFunction<SecretCandidate, String, String>> change) {
        Object own = masked(document.apply(file), written, hidden, change.apply(file));
        if (other.isEmpty()) {
            return own;
        }
        OtherVersion version = other.get();
        Setting top =
                document.apply(version.file()).without(ComposeFile.SECTION).without("name");
        return version.setting().addTo(own, masked(top, version.written(), hidden, change.apply(version.file())));
    }

    /** The files that describe the other version. */
    List<Path> overrides() {
        return other.map(OtherVersion::overrides).orElse(List.of());
    }

    private @Nullable Object masked(
            Setting top,
            Optional<Setting> unfilled,
            Set<String> hidden,
            BiFunction<SecretCandidate, String, String> change) {
        // Only a test that runs shows which of its variables are secrets. Extension fields may hold parts of other
        // tests.
        Setting system = without(top, key -> key.equals(DeclaredTest.KEY) || key.startsWith("x-"));
        return SecretCandidate.map(system, unfilled, scalar -> {
            Map<String, String> known = scalar.setting().project().variables();
            String text = scalar.with(name -> {
                String value = known.get(name);
                boolean withheld = variables.containsKey(name) || hidden.contains(name);
                return withheld && value != null && !value.isEmpty() ? Placeholders.of(name, value) : value;
            });
            return change.apply(scalar, Secrets.mask(text, scalar.secretsIn(text)));
        });
    }

    /** Removes these keys from the top level and from Faultline's section. */
    private static Setting without(Setting top, Predicate<String> unwanted) {
        Setting rest = top;
        for (Setting entry : top.entries()) {
            if (unwanted.test(entry.name()) && !entry.name().equals(ComposeFile.SECTION)) {
                rest = rest.without(entry.name());
            }
        }
        return rest.changed(entry ->
                entry.name().equals(ComposeFile.SECTION) && entry.hasEntries() ? without(entry, unwanted) : entry);
    }
}
