package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.file.YamlLoader;
import dev.faultline.compose.init.DraftTarget;
import dev.faultline.compose.init.SectionDraft;
import dev.faultline.compose.init.UnclearStackException;
import dev.faultline.compose.privacy.PrivateValueFinder;
import dev.faultline.compose.service.OutsideSetting;
import dev.faultline.compose.service.WrittenGrants;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.ToDoComments;
import dev.faultline.compose.yaml.ToDoList;
import dev.faultline.compose.yaml.YamlFile;
import dev.faultline.harness.cluster.fence.OutsideAccess;
import dev.faultline.harness.option.LauncherName;
import dev.faultline.harness.support.Resources;
import dev.faultline.harness.support.files.TextFiles;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates the {@code x-faultline} section for a Compose file that has none yet. */
public final class Section {
    static final String HEADING = ComposeFile.SECTION + ":\n";

    private static final Pattern SERVICES = Pattern.compile("(?m)^( *)(?:services|include):");

    private Section() {}

    /** The JSON schema of the section, for editors. */
    public static String schema() {
        return Resources.text(Section.class, "schema.json");
    }

    /** A complete example file, with a system that is known to work. */
    public static String example() {
        return Resources.text(Section.class, "example.yaml");
    }

    /**
     * Adds the section to a Compose file, with settings guessed from its services. Nothing else in the file changes.
     *
     * @param name the name of the file in error messages
     * @return the text that was added
     * @throws IllegalArgumentException with a one-line message if the file cannot be read, already has the section, or
     *     shows too little of how its services belong together
     */
    public static String addTo(Path path, String name, Map<String, String> environment) {
        String added = draft(path, name, environment, section -> {
            if (!hasOnlyGrants(section)) {
                throw section.wrong("already exists");
            }
            return OutsideSetting.of(section);
        });
        write(path, name, added, "");
        return added;
    }

    /** A user may have to grant something before there is a section. */
    static boolean hasOnlyGrants(Setting section) {
        return section.hasEntries()
                && section.entries().stream().map(Setting::name).allMatch(OutsideAccess.KEY::equals);
    }

    /** The section, if it ends the file exactly as {@link #addTo} writes it, apart from grants that were added before or after. */
    static Optional<String> unchangedDraft(Path path, String name, Map<String, String> environment) {
        String text = WrittenGrants.in(TextFiles.read(path, name)).rest();
        try {
            return Stream.<Function<Setting, OutsideAccess>>of(OutsideSetting::of, section -> OutsideAccess.NONE)
                    .map(grants -> laidOut(draft(path, name, environment, grants), text))
                    .filter(text::endsWith)
                    .findFirst();
        } catch (UnclearStackException e) {
            return Optional.empty();
        }
    }

    /** The file with references to its variables. */
    static Setting written(SourceFiles sources, ComposeFile file) {
        return sources.read(file.project(), new YamlLoader(any -> text -> text));
    }

    /** @param existing gets the section that the file has already, and returns its grants */
    private static String draft(
            Path path, String name, Map<String, String> environment, Function<Setting, OutsideAccess> existing) {
        SourceFiles sources = SourceFiles.of(path, name, environment);
        ToDoList problems = new ToDoList();
        ComposeFile file = ComposeFile.read(sources, environment, Optional.of(problems));
        OutsideAccess granted = file.top().get(ComposeFile.SECTION, existing).orElse(OutsideAccess.NONE);
        OutsideSetting.refusal(granted, file.services().values())
                .ifPresent(refusal -> problems.accept(refusal.service().name() + " " + refusal.problem()));
        new PrivateValueFinder(file.top(), Optional.of(written(sources, file)))
                .addAll(file.services().values(), file.referenced());
        // A name in lower case is usually meant for a shell in the container.
        List<String> unset = file.missing().stream()
                .filter(variable -> variable.matches("[A-Z_\\d]{2,}"))
                .toList();
        if (!unset.isEmpty()) {
            problems.accept("set these variables in .env or in the shell, unless they may be empty: "
                    + String.join(", ", unset) + ".");
        }
        String toDo = new ToDoComments(name, file.project().path(".")).of(problems.items());
        return HEADING
                + toDo
                + leftOut(file)
                + SectionDraft.of(
                        file.services().values(),
                        file.top(),
                        written(sources, file),
                        TextFiles.read(path, name),
                        DraftTarget.COMPOSE);
    }

    /** The section with the gap before it, and with the indentation and the line breaks of the text that it follows. */
    private static String laidOut(String added, String before) {
        String lineBreak = before.contains("\r\n") ? "\r\n" : "\n";
        String gap = before.endsWith("\n") ? lineBreak : lineBreak + lineBreak;
        String margin = SERVICES.matcher(before)
                .results()
                .map(match -> match.group(1))
                .min(Comparator.naturalOrder())
                .orElse("");
        return (gap + added.indent(margin.length())).replaceAll("\r?\n", lineBreak);
    }

    /**
     * Ends the file with this section, and moves the user's grants into it.
     *
     * @param replaced the text at the file's end that it replaces
     */
    static void write(Path path, String name, String section, String replaced) {
        TextFiles.edit(path, name, text -> {
            WrittenGrants grants = WrittenGrants.in(text);
            String before = grants.rest().substring(0, grants.rest().length() - replaced.length());
            String all = before + laidOut(HEADING + grants.lines() + section.substring(HEADING.length()), before);
            try {
                YamlFile.parse(all, name, same -> same).need(ComposeFile.SECTION);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        name + ": cannot append to this file; add the " + ComposeFile.SECTION + " section by hand ("
                                + LauncherName.command("init --schema") + " describes it)",
                        e);
            }
            return all;
        });
    }

    static String leftOut(ComposeFile file) {
        List<String> names = file.top().need("services").entries().stream()
                .filter(service -> service.get("profiles").isPresent())
                .map(Setting::name)
                .filter(name -> !file.services().containsKey(name))
                .toList();
        return names.isEmpty()
                ? ""
                : "  # Guess: the test needs none of the services that their profiles leave out: "
                        + String.join(", ", names).replaceAll("\\R", " ")
                        + ". If it does, set COMPOSE_PROFILES, delete this section and run init again.\n";
    }
}
