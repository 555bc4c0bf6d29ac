package dev.faultline.harness.run.internal.verdict;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.store.internal.FailedStarts;
import dev.faultline.harness.store.internal.FailedStarts.Failure;
import dev.faultline.harness.store.internal.ServiceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        List<Failure> failures = FailedStarts.read(run.folder()).nodes();
        if (failures.isEmpty()) {
            return List.of();
        }
        Map<String, Object> details = Map.of(
                LogPatterns.MESSAGES,
                failures.stream()
                        .map(failure -> complaint(failure).orElse("no error was logged"))
                        .distinct()
                        .toList());
        return List.of(new Result.Check(
                new Finding(NAME, Verdict.invalid(witness(failures.get(0), names)), details), Cause.CANNOT_START));
    }

    private static List<String> lines(Failure failure) {
        return failure.log().stream()
                .filter(line -> !line.isBlank() && !STACK_FRAME.matcher(line).matches())
                .map(line -> Excerpts.line(line.strip()))
                .toList();
    }

    private static Optional<String> complaint(Failure failure) {
        return lines(failure).stream()
                .filter(line -> COMPLAINT.matcher(line).find())
                .reduce((first, last) -> last);
    }

    private static Witness witness(Failure failure, ServiceNames names) {
        List<String> lines = lines(failure);
        String complaint =
                complaint(failure).map(line -> "; its log says: " + line).orElse("");
        List<String> story = new ArrayList<>(List.of(failure.how()));
        lines.stream().skip(Math.max(0, lines.size() - LINES_SHOWN)).forEach(line -> story.add("log: " + line));
        return Witness.of(names.in(failure.node() + " cannot start after " + failure.after()) + complaint, story);
    }
}
