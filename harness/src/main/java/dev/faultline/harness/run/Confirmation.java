package dev.faultline.harness.run;

import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.CrashPointsSeen;
import dev.faultline.harness.search.record.SearchFinding;
import dev.faultline.harness.search.record.SearchFinding.Kind;
import dev.faultline.harness.search.record.SearchFinding.Suspect;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.support.Progress;
import dev.faultline.harness.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Finds the cause of each finding of a search, by repeating its suspects, each alone on a fresh stack. In the search, one trial can make
 * another look guilty, for example by leaving a lock behind. As a control, each stack first gets operations without a trap.
 */
final class Confirmation {
    private final Repetition repetition;
    private final Progress progress;
    private final Clock clock;
    private final BooleanSupplier stopped;
    private final UnaryOperator<String> groupOf;

    /** One repetition serves all findings with the same suspect. */
    private final Map<List<Object>, Rerun> reruns = new LinkedHashMap<>();

    private int directories;

    /** Runs a suspect of a search alone, in this directory. */
    interface Repetition {
        /** Returns empty if the run could not be completed. */
        Optional<SearchRecord> run(Suspect suspect, SearchRecord search, RunFolder folder) throws InterruptedException;
    }

    private record Rerun(String directory, Optional<SearchRecord> result) {}

    /** @param groupOf the name of a node's group */
    Confirmation(
            Repetition repetition,
            Progress progress,
            Clock clock,
            BooleanSupplier stopped,
            UnaryOperator<String> groupOf) {
        this.repetition = repetition;
        this.progress = progress;
        this.clock = clock;
        this.stopped = stopped;
        this.groupOf = groupOf;
    }

    /** @param knownSymptoms those of the fatal log lines that did not end the search */
    static void confirm(FreshRuns fresh, Set<String> knownSymptoms, RunFolder folder) throws InterruptedException {
        if (fresh.test().settings().searchUpgrade()) {
            return; // Such a search repeats its alarms itself.
        }
        UnaryOperator<String> groupOf = node -> Json.read(folder.test(), TestRecord.class)
                .topology()
                .groupOf(node)
                .map(group -> group.name())
                .orElse(node);
        new Confirmation(
                        new TrapRepetition(fresh, knownSymptoms),
                        fresh.progress(),
                        fresh.clock(),
                        fresh.stopped(),
                        groupOf)
                .confirm(folder);
    }

    /** Adds the results to the stored search, after each repetition. */
    void confirm(RunFolder folder) throws InterruptedException {
        SearchRecord search = SearchRecord.read(folder).orElse(null);
        if (search == null) {
            return;
        }
        List<SearchFinding> findings = new ArrayList<>(search.findings());
        for (int i = 0; i < findings.size(); i++) {
            SearchFinding seen = findings.get(i);
            SuspectOrder order = new SuspectOrder(search, seen);
            for (Optional<Suspect> next = order.next();
                    next.isPresent() && !stopped.getAsBoolean();
                    next = order.next()) {
                long began = clock.nanos();
                Rerun known = earlierBlaming(next.get(), seen).orElse(null);
                Rerun rerun = known == null ? repeat(next.get(), search, folder) : known;
                Optional<SearchFinding> again = sameAs(seen, next.get(), rerun);
                if (again.isEmpty() && stopped.getAsBoolean()) {
                    return; // An interrupted repetition says nothing.
                }
                order.learn(again);
                SearchFinding repeated = findings.get(i).afterRerun(rerun.directory());
                findings.set(i, again.map(repeated::confirmedBy).orElse(repeated));
                search.with(findings).write(folder);
                progress.step("repeated", result(again), (clock.nanos() - began) / 1_000_000);
            }
        }
    }

    /** The repetition of a reset tries a close too, and so may have confirmed the finding of that one. */
    private Optional<Rerun> earlierBlaming(Suspect suspect, SearchFinding seen) {
        return reruns.values().stream()
                .filter(rerun ->
                        rerun.result().filter(run -> run.is(CallsSeen.class)).isPresent())
                .filter(rerun -> sameAs(seen, suspect, rerun)
                        .filter(again -> blames(again, suspect))
                        .isPresent())
                .findFirst();
    }

    private static boolean blames(SearchFinding finding, Suspect suspect) {
        return finding.guilty() != null && keyOf(finding.guilty()).equals(keyOf(suspect));
    }

    private static List<Object> keyOf(Suspect suspect) {
        return List.of(suspect.traps(), suspect.subject());
    }

    private Rerun repeat(Suspect suspect, SearchRecord search, RunFolder folder) throws InterruptedException {
        List<Object> key = keyOf(suspect);
        Rerun rerun = reruns.get(key);
        if (rerun == null) {
            String name = "repeated-" + ++directories;
            rerun = new Rerun(
                    name,
                    repetition.run(suspect, search, new RunFolder(folder.path().resolve(name))));
            reruns.put(key, rerun);
        }
        return rerun;
    }

    /** The finding of a repetition that shows the cause of this one. A run with several crash points does not itself blame them. */
    private Optional<SearchFinding> sameAs(SearchFinding seen, Suspect suspect, Rerun rerun) {
        return rerun.result().stream()
                .flatMap(repeated -> repeated.findings().stream()
                        .map(again -> repeated.is(CrashPointsSeen.class) && !again.withoutTrap()
                                ? again.blaming(suspect)
                                : again))
                .filter(again -> again.hasCause() && explains(again, seen, suspect))
                .min(Comparator.comparing(again -> !blames(again, suspect)));
    }

    private boolean explains(SearchFinding again, SearchFinding seen, Suspect suspect) {
        return switch (seen.kind()) {
            // Work that is merely missing does not explain data that is wrong, but the reverse holds.
            case LATE_WORK -> Kind.OF_DATA.contains(again.kind());
            // Its repetition has no disk error that could excuse the node.
            case REFUSAL -> again.kind() == Kind.OUTAGE;
            // One cause may have several messages. But an earlier trial may have a crash of its own.
            case CRASH ->
                again.kind() == Kind.CRASH
                        && crashedGroup(again).equals(crashedGroup(seen))
                        && (suspect.equals(seen.suspects().get(0))
                                || new StackFailure(again).symptom().equals(new StackFailure(seen).symptom()));
            case WRONG_DATA, FATAL_LOG, OUTAGE, UNUSABLE -> again.kind() == seen.kind();
        };
    }

    private Optional<String> crashedGroup(SearchFinding crash) {
        return Optional.ofNullable(crash.exit()).map(SearchFinding.Exit::node).map(groupOf);
    }

    private static String result(Optional<SearchFinding> again) {
        return again.map(found -> found.withoutTrap()
                        ? "the same operations fail without any trap"
                        : "it fails in the same way, and the operations passed without a trap")
                .orElse("the failure did not come again");
    }
}
