package dev.faultline.harness.run.internal.verdict;

import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.store.internal.FailedStarts;
import dev.faultline.harness.store.internal.ServiceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The rule that a node starts again after a kill or a power loss. */
public final class FailedStartRule {
    /** The name of its finding. */
    public static final String NAME = "restart";

    private static final Pattern COMPLAINT = Pattern.compile("(?i)exception|error|fatal|panic");
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. ).*");
    private static final int LINES_SHOWN = 8;

    private FailedStartRule() {}

    static List<Result> check(StoredRun run) {
        ServiceNames names = new ServiceNames(run.test().topology());
        return FailedStarts.read(run.folder()).nodes().stream()
                .limit(1)
                .<Result>map(failure -> new Result.Check(
                        new Finding(NAME, Verdict.invalid(witness(failure, names)), Map.of()), Cause.CANNOT_START))
                .toList();
    }

    private static Witness witness(FailedStarts.Failure failure, ServiceNames names) {
        List<String> lines = failure.log().stream()
                .filter(line -> !line.isBlank() && !STACK_FRAME.matcher(line).matches())
                .map(line -> Excerpts.line(line.strip()))
                .toList();
        String complaint = lines.stream()
                .filter(line -> COMPLAINT.matcher(line).find())
                .reduce((first, last) -> last)
                .map(line -> "; its log says: " + line)
                .orElse("");
        List<String> story = new ArrayList<>(List.of(failure.how()));
        lines.stream().skip(Math.max(0, lines.size() - LINES_SHOWN)).forEach(line -> story.add("log: " + line));
        return Witness.of(names.in(failure.node() + " cannot start after " + failure.after()) + complaint, story);
    }
}
