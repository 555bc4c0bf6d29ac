package dev.faultline.harness.run.console;

import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.store.Clause.Role;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.launch.OfferedSetting;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.record.Diagnosis;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fits the result of a run into a few lines of the console. It leaves out the least important sentences, and says so. */
final class ShortResult {
    private static final int LINES_MAX = 12;
    private static final int ERROR_LISTS_MAX = 3;
    private static final int FINDING_CLAUSES_MAX = 20;
    private static final int UNJUDGED_CLAUSES_MAX = 3;
    private static final int WORDS_MAX = 40;
    private static final int CHARS_MAX = 280;

    /** About as many as a sentence fills that is cut. */
    private static final int CUT_LINES = 3;

    /** A sentence that must stay whole exceeds this only if it quotes a huge value. */
    private static final int WHOLE_CHARS_MAX = 700;

    /** The checkers that give each of their findings a line and a test. */
    private static final Set<String> WITH_OWN_LINES =
            Set.of(JourneyChecker.NAME, StackFailure.CRASH, StackFailure.UNUSABLE);

    private static final String CUT = "…";

    private enum Priority {
        VERDICT,
        HIGH,
        MEDIUM,
        LOW
    }

    private record Part(List<String> lines, Priority priority) {}

    private final Console console;
    private final List<Part> parts = new ArrayList<>();
    private int linesMax = LINES_MAX;
    private boolean shortened;

    private ShortResult(Console console) {
        this.console = console;
    }

    static List<String> lines(Console console, VerdictRecord verdict, Diagnosis diagnosis) {
        ShortResult result = new ShortResult(console);
        switch (verdict.kind()) {
            case VALID -> result.valid(verdict);
            case INVALID -> result.invalid(verdict, diagnosis);
            default -> result.unknown(verdict, diagnosis);
        }
        result.findings(verdict);
        result.unjudgedTrials(verdict);
        result.scope(verdict);
        result.recheck(verdict);
        result.add(Priority.LOW, VerdictDetailLines.claims(verdict).stream());
        result.add(
                Priority.HIGH,
                verdict.advice().stream()
                        .flatMap(advice -> isLong(advice) ? split(advice, verdict) : Stream.of(advice)));
        return result.fitted();
    }

    private static Stream<String> split(String advice, VerdictRecord verdict) {
        return verdict.notChecked().isEmpty()
                ? Stream.of(advice.split("(?<=\\.) (?=[A-Z])"))
                : verdict.notChecked().stream().map(gap -> "not checked: " + gap);
    }

    /** The verdict's own sentence names the guarantee that held, and its later clauses what was excused. */
    private void valid(VerdictRecord verdict) {
        List<String> clauses = isLong(verdict.sentence())
                ? verdict.clauses(Role::isInSentence).stream()
                        .map(Clause::printed)
                        .toList()
                : List.of(verdict.sentence());
        addWhole(Priority.VERDICT, "VALID  " + clauses.get(0));
        add(Priority.HIGH, clauses.stream().skip(1));
        List<Clause> story = verdict.clauses(Role::isInStory).stream()
                .filter(clause -> !hasOwnLines(clause))
                .toList();
        List<Clause> errors = story.stream()
                .filter(clause -> clause.topic().startsWith(VerdictDetailLines.ERROR_REPLIES))
                .limit(ERROR_LISTS_MAX)
                .toList();
        // The gaps alone can fill the result, so these get lines of their own.
        int before = lineCount();
        add(Priority.HIGH, errors.stream().map(Clause::printed));
        linesMax += lineCount() - before;
        add(
                Priority.MEDIUM,
                story.stream().filter(clause -> !errors.contains(clause)).map(Clause::printed));
    }

    private void invalid(VerdictRecord verdict, Diagnosis diagnosis) {
        addWhole(Priority.VERDICT, "INVALID  " + wholeHeadline(verdict, diagnosis));
        if (hasLinesForEachViolation(verdict)) {
            return;
        }
        // Without a counterexample, the details hold what a check or a log said.
        add(
                Priority.MEDIUM,
                diagnosis.numbered(verdict.violations().isEmpty() ? Diagnosis.Item::text : Diagnosis.Item::title));
        add(Priority.HIGH, diagnosis.timing().stream());
        add(Priority.HIGH, VerdictDetailLines.leads(verdict).stream().limit(1));
        add(Priority.LOW, VerdictDetailLines.leads(verdict).stream().skip(1));
        add(
                Priority.LOW,
                Stream.ofNullable(diagnosis.incident())
                        .flatMap(incident -> incident.request().stream())
                        .filter(line -> line.startsWith(Diagnosis.EXCHANGE)));
        verdict.clauses(Role.SETTING::equals).stream()
                .filter(clause -> !hasOwnLines(clause))
                .forEach(this::offer);
        List<String> symptoms = Symptoms.of(verdict);
        if (symptoms.size() > 1) {
            add(
                    Priority.HIGH,
                    Stream.of(symptoms.stream()
                            .map(Symptoms::quoted)
                            .collect(Collectors.joining(", ", "symptoms: ", ""))));
        }
    }

    private static boolean hasLinesForEachViolation(VerdictRecord verdict) {
        List<String> checkers = verdict.findings().stream()
                .filter(found -> found.kind() == VerdictKind.INVALID)
                .map(VerdictRecord.Found::checker)
                .toList();
        boolean hasTest = verdict.clauses(Role.SETTING::equals).stream().anyMatch(ShortResult::isFinding);
        boolean ofDeployment =
                verdict.clauses().stream().map(Clause::topic).anyMatch(VerdictDetailLines.GAPS_OF_DEPLOYMENT::equals);
        return ofDeployment
                ? checkers.stream().allMatch(DeploymentWording::isChecker)
                : hasTest && WITH_OWN_LINES.containsAll(checkers);
    }

    /** The report's heading has room only for the beginning of a checker's long sentence. */
    private static String wholeHeadline(VerdictRecord verdict, Diagnosis diagnosis) {
        String headline = diagnosis.headline();
        if (!headline.endsWith(CUT)) {
            return headline;
        }
        int kept = headline.length() - CUT.length();
        return verdict.clauses(Role::isInSentence).stream()
                .map(Clause::text)
                .filter(sentence -> sentence.regionMatches(true, 0, headline, 0, kept))
                .findFirst()
                .map(sentence ->
                        headline.substring(0, kept) + sentence.substring(kept) + (sentence.endsWith(".") ? "" : "."))
                .orElse(headline);
    }

    private static boolean hasOwnLines(Clause clause) {
        return isFinding(clause) || isOfUnjudgedTrials(clause) || isOfScope(clause);
    }

    private static boolean isOfScope(Clause clause) {
        return clause.topic().startsWith(VerdictDetailLines.FENCE)
                || clause.topic().startsWith(VerdictDetailLines.RACES)
                || clause.topic().equals(VerdictDetailLines.SHARE);
    }

    /** What tried to leave the stack matters under any verdict, and so does the share of a search, which may pass with a muted violation. */
    private void scope(VerdictRecord verdict) {
        int before = lineCount();
        verdict.clauses(Role::isInStory).stream().filter(ShortResult::isOfScope).forEach(this::addWhole);
        linesMax += lineCount() - before;
    }

    /** The original verdict limits this one, so these lines are never left out. */
    private void recheck(VerdictRecord verdict) {
        int before = lineCount();
        VerdictDetailLines.recheck(verdict).forEach(line -> addWhole(Priority.HIGH, line));
        linesMax += lineCount() - before;
    }

    private static boolean isOfUnjudgedTrials(Clause clause) {
        return clause.topic().startsWith(VerdictDetailLines.UNJUDGED_TRIALS);
    }

    /** These are gaps under any verdict, and each ends with its remedy. */
    private void unjudgedTrials(VerdictRecord verdict) {
        int before = lineCount();
        List<Clause> clauses = verdict.clauses(Role::isInStory).stream()
                .filter(ShortResult::isOfUnjudgedTrials)
                .toList();
        clauses.stream().limit(UNJUDGED_CLAUSES_MAX).forEach(clause -> addWhole(Priority.HIGH, clause.printed()));
        shortened |= clauses.size() > UNJUDGED_CLAUSES_MAX;
        linesMax += lineCount() - before;
    }

    private static boolean isFinding(Clause clause) {
        return clause.topic().startsWith(VerdictDetailLines.FINDING);
    }

    /** A search that goes on after a finding needs lines for each. */
    private void findings(VerdictRecord verdict) {
        int before = lineCount();
        List<Clause> clauses = verdict.clauses(Role::isInStory).stream()
                .filter(ShortResult::isFinding)
                .toList();
        clauses.stream().limit(FINDING_CLAUSES_MAX).forEach(this::addWhole);
        shortened |= clauses.size() > FINDING_CLAUSES_MAX;
        linesMax += lineCount() - before;
    }

    private void addWhole(Clause clause) {
        if (clause.role() == Role.SETTING) {
            offer(clause);
        } else {
            addWhole(Priority.HIGH, clause.printed());
        }
    }

    /** A setting that is wrapped or cut cannot be pasted, so a long one gets a line of its own. */
    private void offer(Clause clause) {
        List<String> lines = new ArrayList<>(console.wrapped("  " + clause.text()));
        if (lines.size() > 1) {
            OfferedSetting offered = OfferedSetting.of(clause);
            lines = new ArrayList<>(console.wrapped("  " + offered.introduction()));
            lines.addAll(offered.indentedLines());
        }
        parts.add(new Part(lines, Priority.HIGH));
    }

    private void unknown(VerdictRecord verdict, Diagnosis diagnosis) {
        addWhole(Priority.VERDICT, "UNKNOWN  " + diagnosis.headline());
        // The first cause ends with the error that clients got, so it stays whole, and displaces no remedy.
        diagnosis.numbered(Diagnosis.Item::title).limit(1).forEach(cause -> {
            int before = lineCount();
            addWhole(Priority.HIGH, cause);
            linesMax += Math.max(0, lineCount() - before - CUT_LINES);
        });
        add(Priority.MEDIUM, diagnosis.numbered(Diagnosis.Item::title).skip(1));
        add(Priority.HIGH, VerdictDetailLines.logError(verdict).stream());
        add(
                Priority.LOW,
                verdict.clauses(Role::isInStory).stream()
                        .filter(clause -> !hasOwnLines(clause))
                        .map(Clause::printed));
    }

    private static boolean isLong(String text) {
        return text.length() > CHARS_MAX || text.split("\\s+").length > WORDS_MAX;
    }

    private void add(Priority priority, Stream<String> sentences) {
        sentences
                .map(sentence -> sentence.replace('\n', ' '))
                .forEach(text -> addLine(priority, isLong(text) ? cut(text) : text));
    }

    /** Wraps a long sentence instead of cutting it. */
    private void addWhole(Priority priority, String sentence) {
        String text = sentence.replace('\n', ' ');
        addLine(priority, text.length() > WHOLE_CHARS_MAX ? cut(text) : text);
    }

    private void addLine(Priority priority, String text) {
        parts.add(new Part(console.wrapped(priority == Priority.VERDICT ? text : "  " + text), priority));
    }

    private String cut(String text) {
        shortened = true;
        return Stream.of(text.substring(0, Math.min(CHARS_MAX, text.length())).split(" "))
                .limit(WORDS_MAX)
                .collect(Collectors.joining(" ", "", CUT));
    }

    private int lineCount() {
        return parts.stream().mapToInt(part -> part.lines.size()).sum();
    }

    private List<String> fitted() {
        while (parts.size() > 1 && lineCount() + (shortened ? 1 : 0) > linesMax) {
            parts.remove(parts.stream()
                    .reduce((one, later) -> later.priority.compareTo(one.priority) >= 0 ? later : one)
                    .orElseThrow());
            shortened = true;
        }
        return Stream.concat(
                        parts.stream().flatMap(part -> part.lines.stream()),
                        shortened ? Stream.of("  The report has the rest.") : Stream.empty())
                .toList();
    }
}
