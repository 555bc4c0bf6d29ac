package dev.faultline.suites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Manual;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands under "Bugs in current releases" on the findings page. To learn whether a new release fixes a bug, change its
 * version there. {@code -Dfaultline.rows=TEXT} selects the products whose names contain the text.
 */
@ExtendWith(Containers.class)
@Tag("slow")
class CurrentReleaseBugsIT {
    private static final Pattern ENTRY = Pattern.compile(
            "(?m)^### ([^\n]+)\n(?:(?!### ).*\n)*?workloads/published-bugs/build-image (?!jobs )(\\S+) (\\S+)\n([^\n]*?)\\./faultline ([^\n]+)");

    /**
     * A command that depends on timing may pass, and then runs again, up to {@code tries} times in all.
     *
     * @param logged texts that the console leaves out, but that the run's logs must contain
     */
    private record Expected(int exitCode, String symptom, int tries, List<String> logged) {
        Expected(int exitCode, String symptom, int tries) {
            this(exitCode, symptom, tries, List.of());
        }
    }

    /** @param key the product, followed by a number from its second entry on */
    private record Entry(String key, String title, String product, String version, String variables, String command) {
        @Override
        public String toString() {
            return key + ", " + version;
        }
    }

    private static final String LOST = "elements? (\\d+ )?(were|was) lost";
    private static final Map<String, Expected> EXPECTED = Map.ofEntries(
            Map.entry("unqlite", new Expected(1, "(?s)" + LOST + ".* of db_unqlite_journal", 1)),
            Map.entry("pogreb", new Expected(1, "a recovery and further writes, .*" + LOST, 1)),
            Map.entry("goleveldb", new Expected(1, "manifest corrupted", 1)),
            Map.entry("fuseki", new Expected(1, "Failed to read the journal entry data", 1)),
            Map.entry("tantivy", new Expected(1, LOST, 1)),
            Map.entry("badger", new Expected(1, "file does not exist for table", 1)),
            Map.entry("buntdb", new Expected(1, "read balances that sum up to", 5)),
            Map.entry("chroma", new Expected(2, "EOF while parsing", 1)),
            Map.entry("zookeeper", new Expected(1, "replicas still differ", 5)),
            Map.entry("zookeeper 2", new Expected(1, "older\\s+than\\s+the\\s+last\\s+zxid", 2)),
            Map.entry("bullmq", new Expected(1, "write was duplicated", 1)),
            Map.entry("kinto", new Expected(1, "is not linearizable", 1)),
            Map.entry("etcd", new Expected(1, "fatal error: fault", 1, List.of("SIGBUS: bus error"))));

    @TempDir
    Path results;

    private static List<Entry> entries() {
        String page = Manual.text(Path.of("docs/reference/findings.md"));
        Matcher entry = ENTRY.matcher(page.substring(page.indexOf("\n## Bugs in current releases")));
        Map<String, Integer> counts = new HashMap<>();
        List<Entry> entries = new ArrayList<>();
        while (entry.find()) {
            String product = entry.group(2);
            int number = counts.merge(product, 1, Integer::sum);
            String key = number == 1 ? product : product + " " + number;
            entries.add(new Entry(key, entry.group(1), product, entry.group(3), entry.group(4), entry.group(5)));
        }
        return entries;
    }

    static Stream<Entry> selected() {
        return entries().stream().filter(entry -> entry.key().contains(System.getProperty("faultline.rows", "")));
    }

    /** Runs a script that builds an image. Its path is relative to the top of the checkout. */
    static void buildImage(String... command) throws IOException, InterruptedException {
        Process build = new ProcessBuilder(command)
                .directory(Manual.TOP.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
    }

    /** Parses words of the form NAME=value. */
    static Map<String, String> variables(String assignments) {
        Map<String, String> variables = new HashMap<>();
        for (String assignment : Manual.arguments(assignments)) {
            String[] parts = assignment.split("=", 2);
            variables.put(parts[0], parts[1]);
        }
        return variables;
    }

    private Harness start(Entry entry) throws IOException {
        Map<String, String> variables = variables(entry.variables());
        variables.putIfAbsent("VERSION", entry.version());
        List<String> words = new ArrayList<>(Manual.arguments(entry.command()));
        words.replaceAll(
                word -> word.startsWith("workloads/") ? Manual.TOP.resolve(word).toString() : word);
        return Harness.start(results, variables, words.toArray(String[]::new));
    }

    @Test
    void every_entry_has_a_symptom_and_builds_the_version_in_its_title() {
        assertThat(entries()).extracting(Entry::key).containsExactlyInAnyOrderElementsOf(EXPECTED.keySet());
        assertThat(entries()).allSatisfy(entry -> assertThat(entry.title()).contains(" " + entry.version() + ":"));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selected")
    void the_command_shows_the_symptom(Entry entry) throws IOException, InterruptedException {
        buildImage("workloads/published-bugs/build-image", entry.product(), entry.version());
        Expected expected = EXPECTED.get(entry.key());

        Harness run = start(entry);
        for (int tries = 2; run.exitCode() != expected.exitCode() && tries <= expected.tries(); tries++) {
            System.out.println("TRIED " + tries + " TIMES: " + entry);
            run = start(entry);
        }

        assertThat(run.exitCode()).as(run.output()).isEqualTo(expected.exitCode());
        assertThat(run.output()).containsPattern(expected.symptom());
        for (String text : expected.logged()) {
            assertThat(run.storedText().contains(text)).as(text).isTrue();
        }
    }
}
