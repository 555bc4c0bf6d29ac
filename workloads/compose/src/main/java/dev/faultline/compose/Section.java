package dev.faultline.compose;

import dev.faultline.compose.internal.init.DraftTarget;
import dev.faultline.compose.internal.init.SectionDraft;
import dev.faultline.compose.internal.init.UnclearStackException;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.WrittenText;
import dev.faultline.compose.yaml.YamlFile;
import dev.faultline.compose.yaml.internal.ToDoComments;
import dev.faultline.compose.yaml.internal.ToDoList;
import dev.faultline.harness.internal.Resources;
import dev.faultline.harness.option.internal.LauncherName;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Generates the {@code x-faultline} section for a Compose file that has none yet. */
public final class Section {
    private static final Pattern SERVICES = Pattern.compile("(?m)^\\uFEFF?( *)(?:services|include):");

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
            throw section.wrong("already exists");
        });
        append(path, name, added);
        return added;
    }

    /** Removes the section if it ends the file exactly as {@link #addTo} writes it, and returns whether it did. */
    static boolean removeDraft(Path path, String name, Map<String, String> environment) {
        String text = WrittenText.of(path, name);
        String draft;
        try {
            draft = laidOut(draft(path, name, environment, section -> {}), text);
        } catch (UnclearStackException e) {
            return false;
        }
        if (text.endsWith(draft)) {
            WrittenText.edit(path, name, all -> all.substring(0, all.length() - draft.length()));
        }
        return text.endsWith(draft);
    }

    /** The file with references to its variables. */
    static Setting written(SourceFiles sources, ComposeFile file) {
        return sources.read(file.project(), new YamlLoader(any -> text -> text));
    }

    /** @param existing gets the section that the file has already */
    private static String draft(Path path, String name, Map<String, String> environment, Consumer<Setting> existing) {
        SourceFiles sources = SourceFiles.of(path, name, environment);
        ToDoList problems = new ToDoList();
        ComposeFile file = ComposeFile.read(sources, environment, Optional.of(problems));
        file.top().get(ComposeFile.SECTION).ifPresent(existing);
        // A name in lower case is usually meant for a shell in the container.
        List<String> unset = file.missing().stream()
                .filter(variable -> variable.matches("[A-Z_\\d]{2,}"))
                .toList();
        if (!unset.isEmpty()) {
            problems.accept("set these variables in .env or in the shell, unless they may be empty: "
                    + String.join(", ", unset) + ".");
        }
        String toDo = new ToDoComments(name, file.project().path(".")).of(problems.items());
        return ComposeFile.SECTION + ":\n" + toDo + leftOut(file)
                + SectionDraft.of(
                        file.services().values(),
                        file.top(),
                        written(sources, file),
                        WrittenText.of(path, name),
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

    static void append(Path path, String name, String added) {
        String before = WrittenText.of(path, name);
        String all = laidOut(added, before);
        try {
            YamlFile.parse(before + all, name, text -> text).need(ComposeFile.SECTION);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    name + ": cannot append to this file; add the " + ComposeFile.SECTION + " section by hand ("
                            + LauncherName.command("init --schema") + " describes it)",
                    e);
        }
        WrittenText.append(path, name, all);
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
