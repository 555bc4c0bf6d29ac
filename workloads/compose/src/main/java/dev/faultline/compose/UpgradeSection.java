package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.file.UpgradeSetting;
import dev.faultline.compose.init.SectionDraft;
import dev.faultline.compose.section.DeclaredTest;
import dev.faultline.compose.section.UpgradeDraft;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.YamlAppender;
import dev.faultline.compose.yaml.YamlAppender.Entry;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.support.files.TextFiles;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.version.StackVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The setting {@code upgrade} and its tests, which {@code init} adds to a section. Each method reads the files again, because
 * {@code init} may write that section in between.
 */
public final class UpgradeSection {
    private final Path path;
    private final Map<String, String> environment;
    private final SourceFiles sources;
    private final String direction;
    private final Path override;
    private final Collection<String> changed;

    /**
     * Reads both versions, but starts nothing.
     *
     * @param version the one that the override file describes
     * @param given that file, relative to the working directory or else to the Compose file
     * @throws IllegalArgumentException with a one-line message if there is no upgrade to add
     */
    public UpgradeSection(Path path, Map<String, String> environment, StackVersion version, Path given) {
        this.path = path;
        this.environment = environment;
        this.direction = version == StackVersion.OLD ? "from" : "to";
        TextFiles.read(path, path.toString());
        this.sources = SourceFiles.of(path, path.toString(), environment);
        this.override =
                (Files.exists(given) ? given.toAbsolutePath() : sources.folder().resolve(given)).normalize();
        String option = "--upgrade-" + direction + ": ";
        if (!Files.isRegularFile(override)) {
            throw new IllegalArgumentException(option + given + " is no file; name an override file with the services"
                    + " that differ, such as services: {api: {image: \"api:2\"}}");
        }
        masking(() -> ComposeFile.read(sources, environment))
                .top()
                .get(ComposeFile.SECTION)
                .filter(Setting::hasEntries)
                .flatMap(section -> section.get(UpgradeSetting.KEY))
                .ifPresent(existing -> {
                    throw existing.wrong("already exists; delete it to let init try the claims again");
                });
        this.changed = masking(() -> StackVersions.changedServices(sources, environment, override));
        if (changed.isEmpty()) {
            throw new IllegalArgumentException(option + given + " changes no service of " + path
                    + "; give one another image, build, command or variable there");
        }
    }

    /** An error may quote a private value. */
    private static <T> T masking(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw Secrets.mask(e);
        }
    }

    /** The system as if its section claimed everything. The directory gets a file that says so, and the user's files stay as they are. */
    public SystemUnderTest withAllClaims(Path directory) {
        Entry setting = setting(List.of(Entry.of("side-by-side", "true"), Entry.of("rollback", "true")));
        Path claims = directory.resolve("claims.yaml");
        SafeFiles.write(claims, Entry.of(ComposeFile.SECTION, List.of(setting)).block());
        SourceFiles all = sources.followedBy(List.of(claims));
        BiFunction<String, Ports, Ports> stated = (service, ports) -> ports;
        return masking(
                () -> ComposeSystem.described(all, ComposeFile.read(all, environment), environment, stated, stated)
                        .system());
    }

    /** Whether a changed service or job calls another service, so that its start has calls to interrupt. */
    public boolean migrates() {
        List<Group> groups = groups();
        ComposeFile own = ComposeFile.read(sources, environment);
        ComposeFile next =
                direction.equals("to") ? ComposeFile.read(sources.followedBy(List.of(override)), environment) : own;
        return changed.stream()
                .filter(next.services()::containsKey)
                .anyMatch(name -> groups.stream()
                        .filter(group -> group.ports().containsKey(name))
                        .findFirst()
                        .map(group -> !group.calls().isEmpty())
                        .orElseGet(() -> SectionDraft.refersToAnother(
                                name, next.services().values(), next.top())));
    }

    private List<Group> groups() {
        ComposeFile file = ComposeFile.read(sources, environment);
        return FaultlineSection.of(file, SecretFinder.of(file, sources)).groups();
    }

    /** @throws IllegalArgumentException with a one-line message if {@link #save} would fail, which the user should learn before the trial */
    public void requireRoom(UpgradeDraft draft) {
        inserted(TextFiles.read(path, path.toString()), setting(draft.claims()), newTests(draft));
    }

    /** Adds the setting, and those tests whose names are free. Returns their text. */
    public String save(UpgradeDraft draft) {
        Entry setting = setting(draft.claims());
        List<Entry> tests = newTests(draft);
        TextFiles.edit(path, path.toString(), text -> inserted(text, setting, tests));
        return ((tests.isEmpty() ? "" : Entry.of(DeclaredTest.KEY, tests).block()) + setting.block()).indent(2);
    }

    private String inserted(String text, Entry setting, List<Entry> tests) {
        return YamlAppender.append(text, List.of(ComposeFile.SECTION, DeclaredTest.KEY), tests)
                .flatMap(more -> YamlAppender.append(more, List.of(ComposeFile.SECTION), List.of(setting)))
                .orElseThrow(() -> new IllegalArgumentException(path + ": cannot add to its " + ComposeFile.SECTION
                        + " section without changing other values; write the section and its tests without aliases"));
    }

    private List<Entry> newTests(UpgradeDraft draft) {
        List<String> taken =
                DeclaredTest.allIn(ComposeFile.read(sources, environment).top().need(ComposeFile.SECTION)).stream()
                        .map(test -> test.at().name())
                        .toList();
        return draft.tests(migrates()).stream()
                .filter(test -> !taken.contains(test.key()))
                .toList();
    }

    private Entry setting(List<Entry> claims) {
        String relative = sources.folder().relativize(override).toString();
        String value = relative.matches("[\\w./][\\w./-]*\\.ya?ml")
                ? relative
                : "'" + relative.replace("'", "''").replace("$", "$$") + "'";
        return Entry.of(
                UpgradeSetting.KEY,
                Stream.concat(Stream.of(Entry.of(direction, value)), claims.stream())
                        .toList());
    }
}
