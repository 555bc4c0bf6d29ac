package dev.faultline.harness.verdict.record;

import dev.faultline.harness.store.ClaimRecord;
import dev.faultline.harness.store.ClaimRecord.State;
import dev.faultline.harness.store.RecheckRecord;
import dev.faultline.harness.store.VerdictRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that follow a verdict's sentence, on the console and in a test's failure. */
public final class VerdictDetailLines {
    /** How the topic of a clause begins that lists error replies. */
    public static final String ERROR_REPLIES = "error replies";

    /** How the topic of a clause begins that states one of several findings, its test, or a warning. */
    public static final String FINDING = "finding";

    /** How the topic of a clause begins that says why some trials of a journey could not be judged, and what to do. */
    public static final String UNJUDGED_TRIALS = "unjudged trials";

    /** How the topic of a clause begins that says what the fence blocked, or that there was none. */
    public static final String FENCE = "fence";

    /** How the topic of a clause begins that sums up a journey's races: their warnings, their gaps, or their mutes. */
    public static final String RACES = "races";

    /** The topic of the clause that says below an INVALID verdict what a search of pairs has not checked. */
    public static final String GAPS_OF_RACES = RACES + " and their gaps";

    /** The same for a search of a deployment. */
    public static final String GAPS_OF_DEPLOYMENT = FINDING + "s of a deployment and their gaps";

    /** The topic of the clause that offers the mutes for a search's findings. */
    public static final String KNOWN = RACES + " and their mutes";

    /** The topic of the clause that says how many of its trials a shard or a sample has tried. */
    public static final String SHARE = "share";

    private VerdictDetailLines() {}

    /** What points to the cause: the clues of an invalid run, or the group of an unknown one's first cause. */
    public static List<String> leads(VerdictRecord verdict) {
        return Stream.of(
                        Optional.ofNullable(verdict.clue()).map(clue -> "best clue: " + clue),
                        logError(verdict),
                        verdict.causes().stream()
                                .findFirst()
                                .map(VerdictRecord.Reason::group)
                                .map(group -> "most likely, " + group.sentence()))
                .flatMap(Optional::stream)
                .toList();
    }

    public static Optional<String> logError(VerdictRecord verdict) {
        return Optional.ofNullable(verdict.logError()).map(error -> "commonest new error: " + error);
    }

    /** The leads, these lines of the story, the claims and the advice. */
    public static List<String> of(VerdictRecord verdict, List<String> explanation) {
        List<String> lines = new ArrayList<>(leads(verdict));
        explanation.stream().filter(line -> !line.equals(verdict.clue())).forEach(lines::add);
        claims(verdict).ifPresent(lines::add);
        lines.addAll(recheck(verdict));
        verdict.advice().ifPresent(lines::add);
        return lines;
    }

    /** How the verdict relates to the original one, if a run of an earlier release was checked again. */
    public static List<String> recheck(VerdictRecord verdict) {
        RecheckRecord recheck = verdict.recheck();
        return recheck == null ? List.of() : recheck.lines();
    }

    /** The claims by their states; empty for a run of release 0.5 or older. */
    public static Optional<String> claims(VerdictRecord verdict) {
        return verdict.claims().isEmpty()
                ? Optional.empty()
                : Optional.of(Stream.of(State.VIOLATED, State.NOT_SHOWN, State.SHOWN)
                        .flatMap(state -> claims(verdict, state).stream())
                        .collect(Collectors.joining("; ", "claims ", "")));
    }

    private static Optional<String> claims(VerdictRecord verdict, State state) {
        List<String> codes = verdict.claims().stream()
                .filter(claim -> claim.state() == state)
                .map(ClaimRecord::code)
                .toList();
        return codes.isEmpty() ? Optional.empty() : Optional.of(state.words() + ": " + String.join(", ", codes));
    }
}
