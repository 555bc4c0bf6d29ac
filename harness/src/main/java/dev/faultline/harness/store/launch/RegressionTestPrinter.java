package dev.faultline.harness.store.launch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.checkers.journey.RaceFinding;
import dev.faultline.checkers.journey.RacePair;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.store.launch.LaunchRecord.Launcher;
import dev.faultline.harness.store.launch.LaunchRecord.Option;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the test that repeats one trial of a search. It is the test of the search with only its trap and
 * its workload replaced, because the violation may depend on any other key.
 */
public final class RegressionTestPrinter {
    /** A test has no key for the class path, and the trap implies the two flags. The seed does not choose a call. */
    private static final List<String> WITHOUT_KEY =
            List.of(LaunchRecord.CLASS_PATH, LaunchRecord.SEED, "--rapid", "--safety-only");

    /** A launch states all three as {@code --option}. */
    private static final List<String> OF_OPTIONS = List.of("--option", "--image", "--consistency");

    /**
     * Matches the words and amounts that YAML reads back as the same text, unlike {@code 1.10} or {@code 010}. A word such as
     * {@code n1} needs quotes too, or the verdict would replace it with the name of a service.
     */
    private static final Pattern PLAIN = Pattern.compile("true|false|(0|[1-9]\\d{0,8})(ms|s|m|h|%)?"
            + "|(?!(?i:null|true|false|yes|no|on|off|y|n)$|.*\\bn\\d+\\b)[A-Za-z][\\w./@%-]*");

    /** A file of tests accepts no longer name. */
    private static final int NAME_LENGTH_MAX = 80;

    private static final String KNOWN = "known";
    private static final String STEP = "step";
    private static final String RIVAL = "rival";

    private RegressionTestPrinter() {}

    /** An entry of {@code tests}, or the call to replace in a test that is written in Java. */
    public static String print(String trap, String workload, LaunchRecord launch) {
        if (launch.launcher() != Launcher.SHELL) {
            return ".trap(" + TextNode.valueOf(trap) + ")";
        }
        return name(trap) + ": " + yaml(keys(trap, workload, launch));
    }

    /** The same for one step of a journey. */
    public static String printForStep(String trap, String step, LaunchRecord launch) {
        if (launch.launcher() != Launcher.SHELL) {
            return print(trap, JourneyChecker.NAME, launch) + option(STEP, step);
        }
        return entry(name(trap) + "-in-step-" + step, keysOfStep(trap, step, launch));
    }

    /** The same for a trap in a migration. */
    public static String printForUpgrade(String trap, String workload, LaunchRecord launch) {
        if (launch.launcher() != Launcher.SHELL) {
            return print(trap, workload, launch);
        }
        ObjectNode keys = keys(trap, workload, launch);
        // The search may mute this very symptom or expect another, but this test must fail until the migration is
        // fixed.
        keys.remove(List.of(KNOWN, "symptom", "expect"));
        return entry("survives-" + trap.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"), keys);
    }

    /** The same for the example of a finding. A race that has finished its journey is repeated in that way. */
    public static String printForRace(RaceFinding finding, LaunchRecord launch) {
        return finding.example().race().pair().start() == RacePair.Start.IN_PLACE
                ? printForStep(finding.trap(), finding.held().key(), launch)
                : printForPair(
                        finding.trap(), finding.held().key(), finding.rival().key(), launch);
    }

    /** The same for a race, in which one step of a journey is held while another, or its own copy, runs. */
    public static String printForPair(String trap, String held, String rival, LaunchRecord launch) {
        if (launch.launcher() != Launcher.SHELL) {
            return printForStep(trap, held, launch) + option(RIVAL, rival);
        }
        ObjectNode keys = keysOfStep(trap, held, launch);
        keys.withObjectProperty("options").put(RIVAL, rival);
        keys.remove(KNOWN); // The search may mute this very pair, and then the test would not fail.
        return entry("survives-" + held + "-against-" + rival, keys);
    }

    /**
     * The key {@code known} of the launch's test, with these symptoms added. It has a line for each symptom, and fits into a test in
     * either style of YAML. Empty if the test mutes them all already, or is written in Java.
     */
    public static Optional<String> printKnown(List<String> symptoms, LaunchRecord launch) {
        ObjectNode known = originalKeys(launch).get(KNOWN) instanceof ObjectNode declared
                ? declared
                : JsonNodeFactory.instance.objectNode();
        if (launch.launcher() != Launcher.SHELL || symptoms.stream().allMatch(known::has)) {
            return Optional.empty();
        }
        symptoms.forEach(symptom -> known.putIfAbsent(symptom, TextNode.valueOf("not fixed yet")));
        return Optional.of(entries(known).collect(Collectors.joining(",\n  ", KNOWN + ": {\n  ", "}")));
    }

    private static ObjectNode keysOfStep(String trap, String step, LaunchRecord launch) {
        ObjectNode keys = keys(trap, JourneyChecker.NAME, launch);
        keys.remove("time-limit"); // It was meant for the whole search.
        keys.withObjectProperty("options").put(STEP, step);
        return keys;
    }

    private static String option(String name, String value) {
        return ".option(\"" + name + "\", \"" + value + "\")";
    }

    private static String entry(String name, ObjectNode keys) {
        return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)) + ": " + yaml(keys);
    }

    /** The same for a catch-up, or for traps at crash points. */
    public static String printProvoked(String name, List<String> traps, String workload, LaunchRecord launch) {
        if (launch.launcher() != Launcher.SHELL) {
            return traps.stream()
                    .map(trap -> TextNode.valueOf(trap).toString())
                    .collect(Collectors.joining(", ", ".trap(", ")"));
        }
        ObjectNode keys = keys(traps.get(0), workload, launch);
        if (traps.size() > 1) {
            traps.stream().map(RegressionTestPrinter::literal).forEach(keys.putArray("trap")::add);
        }
        keys.remove("time-limit"); // It was meant for the whole search.
        return name + ": " + yaml(keys);
    }

    private static ObjectNode keys(String trap, String workload, LaunchRecord launch) {
        ObjectNode keys =
                JsonNodeFactory.instance.objectNode().put("workload", workload).put("trap", literal(trap));
        originalKeys(launch).properties().forEach(key -> keys.putIfAbsent(key.getKey(), key.getValue()));
        keys.remove(List.of("shard", "trial-time")); // They select among the trials of a search.
        return keys;
    }

    private static String name(String trap) {
        return "survives-"
                + trap.toLowerCase(Locale.ROOT)
                        .replaceFirst("(?s)^(\\w+ \\w+) \\S+ (\\w+).*", "$1 $2")
                        .replace(' ', '-');
    }

    private static ObjectNode originalKeys(LaunchRecord launch) {
        ObjectNode ofLaunch = keysOf(launch);
        NamedTestRecord named = launch.namedTest();
        if (named == null) {
            addVariables(launch.variables(), ofLaunch);
            return ofLaunch;
        }
        ObjectNode keys = named.keys().deepCopy();
        keys.remove("nightly-only"); // One trap is quick enough for every run.
        for (String typed : named.overridden()) {
            for (String option : OF_OPTIONS.contains(typed) ? OF_OPTIONS : List.of(typed)) {
                String key = key(option);
                if (ofLaunch.has(key)) {
                    keys.set(key, ofLaunch.get(key));
                } else {
                    keys.remove(key);
                }
            }
        }
        return keys;
    }

    /** The keys of a search that belongs in the first file of the system. A search has no faults and no objectives. */
    private static ObjectNode keysOf(LaunchRecord launch) {
        List<String> system = launch.values("--system").stream()
                .flatMap(files -> Stream.of(files.split(",")))
                .toList();
        ObjectNode keys = JsonNodeFactory.instance.objectNode();
        for (Option option : launch.without(WITHOUT_KEY).options()) {
            String key = key(option.name());
            String value = Objects.requireNonNullElse(option.value(), "true");
            switch (option.name()) {
                case "--system" -> {
                    if (system.size() > 1) {
                        system.forEach(file -> keys.withArrayProperty(key).add(literal(beside(system, file))));
                    }
                }
                case "--option" -> {
                    String[] pair = value.split("=", 2);
                    String text = pair[pair.length - 1];
                    String written = launch.variables().secret().stream()
                            .filter(variable -> text.equals("${" + variable + "}"))
                            .map(variable -> "${" + variable + "?}")
                            .findFirst()
                            .orElse(literal(text));
                    keys.withObjectProperty(key).put(pair[0], written);
                }
                case "--alert-rules" -> keys.withArrayProperty(key).add(literal(beside(system, value)));
                case "--scrape", "--plot" -> keys.withArrayProperty(key).add(literal(value));
                default -> keys.put(key, literal(value));
            }
        }
        return keys;
    }

    private static void addVariables(RecordedVariables variables, ObjectNode keys) {
        variables
                .values()
                .forEach((name, value) -> keys.withObjectProperty("env").put(name, literal(value)));
        variables.secret().stream()
                .filter(name -> !name.startsWith("FAULTLINE_OPTION_"))
                .forEach(name -> keys.withObjectProperty("env").put(name, "${" + name + "?}"));
    }

    private static String key(String option) {
        return option.equals("--option") ? "options" : option.replaceFirst("^--", "");
    }

    /** The paths of a test are relative to its file. */
    private static String beside(List<String> system, String file) {
        Path path = Path.of(file);
        Path folder = system.isEmpty() ? null : Path.of(system.get(0)).getParent();
        return folder == null || folder.isAbsolute() != path.isAbsolute()
                ? file
                : folder.relativize(path).toString();
    }

    /** A single dollar sign would begin a variable. */
    private static String literal(String text) {
        return text.replace("$", "$$");
    }

    private static Stream<String> entries(JsonNode object) {
        return object.properties().stream()
                .map(entry -> yaml(TextNode.valueOf(entry.getKey())) + ": " + yaml(entry.getValue()));
    }

    /** Prints YAML's flow style, whose quoted strings are those of JSON. */
    private static String yaml(JsonNode node) {
        if (node.isObject()) {
            return entries(node).collect(Collectors.joining(", ", "{", "}"));
        }
        if (node.isArray()) {
            StringJoiner items = new StringJoiner(", ", "[", "]");
            node.forEach(item -> items.add(yaml(item)));
            return items.toString();
        }
        return PLAIN.matcher(node.asText()).matches() ? node.asText() : node.toString();
    }
}
