package dev.faultline.compose.privacy;

import dev.faultline.compose.service.Environment;
import dev.faultline.compose.service.MountPoint;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.secret.PlainWords;
import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adds the values that a project's services get to the {@link Secrets} of the process: those of its variables, of its services' settings
 * and of its mounted files. {@link PlainWords} decides which parts of them stay readable.
 */
public final class PrivateValueFinder {
    /** The name at the start of a setting in a list or a file, such as {@code NAME=}, {@code "name":} or {@code name }. */
    private static final Pattern NAME = Pattern.compile("[\\s\"'<-]*+(\\p{Alpha}[\\w.-]*+)[\"']?[\\s=:>]");

    /** A template has a variable in the place of a value. Messages and a packed Compose file need its name. */
    private static final Pattern REFERENCE = Pattern.compile("\\$[{(A-Z]|\\{\\{");

    private final Setting top;

    /** The file, and its other version if it has one. */
    private final List<Setting> versions;

    private final PlainWords words;

    /** The private parts that have not been added to the secrets yet, by the names of their placeholders. */
    private final Map<String, Set<String>> found = new LinkedHashMap<>();

    /** @param written the file before its variables were filled in, if that is known */
    public PrivateValueFinder(Setting top, Optional<Setting> written) {
        this(top, written, Optional.empty());
    }

    /** @param other another version of the file, with the same section */
    public PrivateValueFinder(Setting top, Optional<Setting> written, Optional<Setting> other) {
        this.top = top;
        this.versions = Stream.concat(Stream.of(top), other.stream()).toList();
        this.words = new PlainWords(versions.stream()
                .flatMap(version -> PublicNames.of(version, written).stream())
                .toList());
    }

    /**
     * Adds all that the services get.
     *
     * @param referenced the variables that the file refers to
     */
    public void addAll(Collection<Service> enabled, Set<String> referenced) {
        new TreeSet<>(referenced).forEach(name -> addVariable(name, top.project()));
        Set<Path> mounted = new LinkedHashSet<>();
        for (Service service : enabled) {
            Environment.variables(service.at()).forEach((name, value) -> note(name, privateIn(value)));
            service.at().get("volumes").map(Setting::items).orElse(List.of()).stream()
                    .map(MountPoint::of)
                    .filter(point -> point.kind().equals("bind"))
                    .forEach(point -> mounted.add(point.path()));
        }
        for (String kind : List.of("services", "volumes", "networks", "configs", "secrets")) {
            for (Setting named : versions.stream()
                    .flatMap(version -> PublicNames.entries(version.get(kind)).stream())
                    .toList()) {
                PublicNames.entries(Optional.of(named)).forEach(key -> search(named.name() + "." + key.name(), key));
                PublicNames.child(named, "file").filter(Setting::isText).ifPresent(file -> mounted.add(file.path()));
            }
        }
        MountedTexts.in(mounted).forEach(this::search);
        found.forEach(Secrets::addPrivate);
        found.clear();
    }

    /** Adds the value of a variable, and returns whether it is private. */
    public boolean addVariable(String name, Project project) {
        Set<String> parts = privateIn(project.variables().getOrDefault(name, ""));
        Secrets.addPrivate(name, parts);
        return !parts.isEmpty();
    }

    /** Whether the section has a client program or a local command, which inherit every variable of the shell. */
    public boolean runsLocalPrograms() {
        return top.get(PublicNames.SECTION)
                .filter(section -> PublicNames.child(section, "client")
                                .filter(Setting::isList)
                                .isPresent()
                        || hasLocalCommand(section))
                .isPresent();
    }

    private static boolean hasLocalCommand(Setting setting) {
        return PublicNames.entries(Optional.of(setting)).stream()
                .anyMatch(entry -> entry.name().equals("local") || hasLocalCommand(entry));
    }

    /** The paths of this machine stay readable, because error messages and printed commands need them. */
    private Set<String> privateIn(String value) {
        List<File> parts = Stream.of(value.split(File.pathSeparator))
                .filter(part -> !words.isPlain(part) || new File(part).isAbsolute())
                .map(File::new)
                .toList();
        // A login may end in a path, as in user:password:/home, so each part must be a path or plain.
        boolean isPath = parts.stream().allMatch(File::isAbsolute)
                && parts.stream().anyMatch(part -> part.getParent() != null && part.exists());
        return isPath && !value.matches("(?s).*\\s.*") && !value.contains("://") ? Set.of() : words.privateIn(value);
    }

    private void search(String name, Setting setting) {
        if (setting.hasEntries()) {
            setting.entries().forEach(entry -> search(name, entry));
        } else if (setting.isList()) {
            setting.items().forEach(item -> search(name, item));
        } else if (setting.isText()) {
            String text = setting.text();
            boolean isPair = name.matches(".*\\.(environment|labels|build)") && text.matches("(?s)[\\w.-]+=[^=].*");
            note(name, privateIn(isPair ? text.substring(text.indexOf('=') + 1) : text));
        }
    }

    private void search(MountedTexts.Text file) {
        for (String line : file.lines()) {
            Matcher start = NAME.matcher(line);
            boolean named = start.lookingAt() && words.isPlain(start.group(1));
            note(named ? start.group(1) : file.name(), words.privateInText(line));
            if ((named && Secret.isName(start.group(1))) || Secret.isName(line) || line.contains("://")) {
                addAfterName(line);
            }
        }
    }

    /** Many settings with such names hold no secret, as in {@code key_buffer_size}, so a plain value is masked only after its name. */
    private static void addAfterName(String line) {
        Secret.in(line + "\n").stream()
                .map(Secret.Found::secret)
                .filter(secret -> secret.value().length() >= Secret.LENGTH_MIN)
                .filter(secret -> !REFERENCE.matcher(secret.value()).lookingAt())
                .forEach(secret -> Secrets.add(new Secret(secret.name(), secret.value(), false)));
    }

    private void note(String name, Set<String> parts) {
        if (!parts.isEmpty()) {
            found.computeIfAbsent(name, any -> new LinkedHashSet<>()).addAll(parts);
        }
    }
}
