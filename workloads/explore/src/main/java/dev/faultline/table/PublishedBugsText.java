package dev.faultline.table;

import dev.faultline.harness.option.Words;
import dev.faultline.table.Row.Note;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section of the findings page on published bugs: a table of the measurements, and then the commands. */
final class PublishedBugsText {
    private static final String HEAD = """

            ## Published bugs

            Others have reported these bugs, and Faultline finds them in unmodified releases.
            [Published bugs](../finding-bugs/published-bugs.md) explains how to run them, and lists the bugs that Faultline has not found.

            The table counts the runs of each command below, each with a different seed. A *hit* is an INVALID run that shows the published symptom.
            *Time to find* is the duration of all these runs, including start-up and checking but not building the image, divided by the hits.
            The commands were tuned before these runs. They ran on two virtual cores that other builds and tests kept overloaded.
            With so few runs, the figures are rough.

            | Bug | Affected | Hits | Time to find | Fix | VALID runs with the fix |
            |---|---|---|---|---|---|
            """;

    private PublishedBugsText() {}

    static String section(List<PublishedBug> bugs) {
        return bugs.isEmpty()
                ? ""
                : HEAD
                        + bugs.stream().map(PublishedBugsText::tableRow).collect(Collectors.joining())
                        + "\n"
                        + bugs.stream().map(PublishedBugsText::item).collect(Collectors.joining());
    }

    private static String tableRow(PublishedBug bug) {
        List<Integer> hits = bug.seconds("hit");
        List<Integer> runs =
                Stream.concat(hits.stream(), bug.seconds("miss").stream()).toList();
        double seconds = runs.stream().mapToInt(Integer::intValue).sum();
        List<String> cells = List.of(
                "[" + bug.title() + "](" + bug.source() + ")",
                bug.row()
                        .line()
                        .variables()
                        .getOrDefault("VERSION", "built-in `" + bug.row().system() + "`"),
                hits.size() + " of " + runs.size(),
                Math.round(seconds / hits.size()) + " s",
                bug.row().note(Note.FIXED).map(fix -> "`" + fix + "`").orElse("none"),
                bug.fixed().isPresent() ? String.valueOf(bug.seconds("fixed").size()) : "");
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String item(PublishedBug bug) {
        Row row = bug.row();
        List<String> image = PublishedBug.imageCommand(row);
        String variables = row.line().variables().entrySet().stream()
                .map(variable -> variable.getKey() + "=" + Words.inShell(variable.getValue()) + " ")
                .collect(Collectors.joining());
        return "- **" + bug.title() + ".** " + row.note(Note.SHOWS).orElse("") + "\n  ```\n"
                + (image.isEmpty() ? "" : "  " + Words.inShell(image) + "\n")
                + "  " + variables + "./faultline run "
                + Words.inShell(row.line().options()) + "\n  ```\n";
    }
}
