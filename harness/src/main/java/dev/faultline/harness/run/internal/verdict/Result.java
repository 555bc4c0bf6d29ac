package dev.faultline.harness.run.internal.verdict;

import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import java.util.List;
import java.util.stream.Stream;

/** What a rule has found. */
sealed interface Result {
    /**
     * A finding that {@code verdict.json} lists under its own name.
     *
     * @param cause what it means if the finding is not valid
     */
    record Check(Finding finding, Cause cause) implements Result {}

    /** A reason why the run proves too little. It makes the verdict UNKNOWN. */
    record Doubt(Cause cause, String sentence) implements Result {}

    /** Something that may explain why a run is UNKNOWN. It changes no verdict, and is named only with that one. */
    record Circumstance(Cause cause, String sentence) implements Result {}

    /** A clause for the line of a VALID verdict, which says what the verdict tolerates. */
    record Excuse(String clause) implements Result {}

    /** A sentence for the lines below the verdict. */
    record Remark(String sentence) implements Result {}

    /** A phrase for the line "not checked" of a VALID verdict. */
    record NotChecked(String phrase) implements Result {}

    /** A finding whose cause depends on its verdict. */
    static Result check(Finding finding, Cause ifInvalid, Cause ifUnknown) {
        return new Check(finding, finding.verdict() instanceof Invalid ? ifInvalid : ifUnknown);
    }

    /** One doubt for each sentence. */
    static List<Result> doubts(Cause cause, Stream<String> sentences) {
        return sentences.<Result>map(sentence -> new Doubt(cause, sentence)).toList();
    }
}
