package dev.faultline.harness.store.internal;

import dev.faultline.checkers.internal.AnomalyKinds;
import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.harness.internal.legacy.OldRecordInference;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Found;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names what is wrong with a run in words that stay the same from run to run, such as {@code set: lost}. */
public final class Symptoms {
    /** The detail of a finding that lists the symptoms of an INVALID run's doubts, which are not among its causes. */
    public static final String DOUBTS = "doubts";

    private static final String OF_LOGS = "logs: ";
    private static final int CHARS_MAX = 120;
    private static final String OMITTED = " [...] ";
    private static final String OF_PANIC = " | message: ";

    /** The check of the logs stores no more of a line. */
    private static final int STORED_CHARS_MAX = 400;

    private static final Pattern VARYING = Pattern.compile("\\b(0x)?[0-9a-f]*[0-9][0-9a-f]*\\b|[0-9]+");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\xa0\\xad]");
    private static final Pattern NUMBERS = Pattern.compile("#([-.,:TZ ]{1,2}#)+");

    /** The symptoms that release 0.6 called {@code CHECKER: violation}. */
    private static final Pattern ONCE_UNNAMED = Pattern.compile(
            "set: (missing|duplicated|stale)|total-queue: reordered|tasks: unexpected|windows: (?!lost|unknown).*"
                    + "|(access|atomic-commit|bank|coherence|convergence|counter-bounds|files|log|mutual-exclusion|saga|session-guarantees"
                    + "|backup|index|monotonic|staleness|succession|views|watch-once): (?!unknown).*"
                    + "|[\\w-]+: (lost writes|out of order|unwritten value|wrong refusal)");

    private Symptoms() {}

    /** Whether a mute or a test history lists this symptom, perhaps by the name that it had in an earlier release. */
    public static boolean matches(String listed, String symptom) {
        // An earlier release shortened a symptom while it still had the values that are now masked.
        boolean shortened =
                listed.length() >= CHARS_MAX && !Placeholders.in(symptom).isEmpty();
        return namesOf(symptom).anyMatch(name -> name.equals(listed) || (shortened && name.startsWith(listed)));
    }

    /**
     * The symptom, and the names that earlier releases gave it. They had a bare mask or the value itself in place of a placeholder, so the
     * result is only for comparisons.
     */
    public static Stream<String> namesOf(String symptom) {
        Stream<String> unmasked = Placeholders.in(symptom).isEmpty()
                ? Stream.of(symptom)
                : Stream.of(
                        symptom, Placeholders.withoutNames(symptom), withoutNumbers(Placeholders.revealed(symptom)));
        return unmasked.flatMap(name -> Stream.of(name, releasedName(name)));
    }

    /** The name that a symptom had before it was made more precise. */
    public static String releasedName(String symptom) {
        if (symptom.contains(OF_PANIC)) {
            return symptom.substring(0, symptom.indexOf(OF_PANIC));
        }
        if (symptom.contains(OMITTED)) {
            return symptom.substring(0, symptom.lastIndexOf(OMITTED));
        }
        return ONCE_UNNAMED.matcher(symptom).matches()
                ? symptom.replaceFirst(": .*", ": violation")
                : symptom.replace("set-full: missing", "set-full: stale");
    }

    /** The symptom as a YAML string. */
    public static String quoted(String symptom) {
        String escaped = symptom.replace("\\", "\\\\").replace("\"", "\\\"");
        return '"'
                + UNPRINTABLE
                        .matcher(escaped)
                        .replaceAll(found ->
                                "\\\\u%04x".formatted((int) found.group().charAt(0)))
                + '"';
    }

    /** One for each kind of anomaly that any checker has found, so that a known one cannot hide another. */
    public static List<String> of(VerdictRecord verdict) {
        return verdict.findings().stream()
                .filter(found -> found.kind() == VerdictKind.INVALID)
                .flatMap(Symptoms::of)
                .distinct()
                .toList();
    }

    private static Stream<String> of(Found found) {
        Stream<String> words =
                found.details().get(LogPatterns.MESSAGES) instanceof List<?> messages && !messages.isEmpty()
                        ? messages.stream().map(message -> foldedLogLine(String.valueOf(message)))
                        : AnomalyKinds.in(found.details()).stream();
        return words.map(word -> found.checker() + ": " + word);
    }

    /** The symptom of a run in which a node has logged this fatal line. */
    public static String ofLogLine(String line) {
        // The check of the logs decodes them as ISO 8859-1.
        String decoded = new String(line.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).strip();
        return OF_LOGS + foldedLogLine(decoded.substring(0, Math.min(decoded.length(), STORED_CHARS_MAX)));
    }

    /** The message of a panic comes last, so that a mute of its place alone matches. */
    private static String foldedLogLine(String line) {
        return withAlarmingWords(PanicMessages.withoutMessage(line))
                + PanicMessages.messageIn(line)
                        .map(message -> OF_PANIC + folded(message))
                        .orElse("");
    }

    /** A logger's prefix may fill the whole symptom, so the alarming words after it are added. */
    private static String withAlarmingWords(String line) {
        String start = folded(line);
        return LogPatterns.DEFAULT.alarms().stream()
                .flatMap(alarm -> alarm.matcher(line).results())
                .map(words -> folded(words.group()))
                .filter(words -> !start.contains(words))
                .findFirst()
                .map(words -> start + OMITTED + words)
                .orElse(start);
    }

    /** Whether there are symptoms, and all of them are fatal log lines. */
    public static boolean areOnlyLogLines(List<String> symptoms) {
        return !symptoms.isEmpty() && symptoms.stream().allMatch(symptom -> symptom.startsWith(OF_LOGS));
    }

    /** One line of each kind that made the check of the logs fail. */
    public static List<String> fatalMessages(VerdictRecord verdict) {
        return verdict.findings().stream()
                .flatMap(found -> found.details().get(LogPatterns.MESSAGES) instanceof List<?> lines
                        ? lines.stream().map(String::valueOf)
                        : Stream.<String>empty())
                .toList();
    }

    /** The symptoms of an INVALID run, or the codes of the causes of an UNKNOWN one. Only a VALID run has none. */
    public static List<String> orCauses(VerdictRecord verdict) {
        if (verdict.kind() == VerdictKind.VALID) {
            return List.of();
        }
        // A busy machine and the fence are listed beside other causes, and never change a verdict themselves.
        List<String> named = verdict.kind() == VerdictKind.INVALID
                ? of(verdict)
                : verdict.causes().stream()
                        .map(Symptoms::ofCause)
                        .filter(code -> !code.equals("cpu-starved") && !code.equals("outside-blocked"))
                        .distinct()
                        .toList();
        return named.isEmpty() ? List.of(folded(verdict.sentence())) : named;
    }

    /** Each undecided check has its own symptom, so that a known one cannot hide another. */
    private static String ofCause(VerdictRecord.Reason cause) {
        Optional<String> check =
                cause.claim() == null ? OldRecordInference.check(cause.sentence()) : Optional.ofNullable(cause.check());
        return ofCause(cause.code(), check.orElse(null));
    }

    /** @param check the name of the user's check that is undecided, if any */
    public static String ofCause(String code, @Nullable String check) {
        return check == null ? code : code + ": \"" + check + "\"";
    }

    /** One for each kind of doubt and each undecided checker of an INVALID run. */
    public static List<String> ofDoubts(VerdictRecord verdict) {
        return verdict.findings().stream()
                .filter(found ->
                        found.kind() == VerdictKind.UNKNOWN || found.details().containsKey(AnomalyKinds.UNDECIDED))
                .flatMap(found -> found.details().get(DOUBTS) instanceof List<?> causes
                        ? causes.stream().map(String::valueOf)
                        : Stream.of(found.checker() + ": unknown"))
                .toList();
    }

    /** Turns a message into a symptom, by shortening it and replacing its numbers and IDs. Its placeholders keep their names. */
    public static String folded(String line) {
        String text = withoutNumbers(Placeholders.withoutCounts(line));
        int end = CHARS_MAX;
        for (MatchResult placeholder : Placeholders.in(text)) {
            // The names do not count, so that the symptom ends at the same word as with bare masks.
            end += placeholder.start() < end ? placeholder.group().length() - Secrets.MASK.length() : 0;
        }
        return text.substring(0, Math.min(text.length(), end)).strip();
    }

    private static String withoutNumbers(String text) {
        return Placeholders.changeAround(
                text,
                part -> NUMBERS.matcher(VARYING.matcher(part).replaceAll("#")).replaceAll("#"));
    }
}
