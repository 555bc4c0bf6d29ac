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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule that a node starts again after a kill or a power loss. */
public final class FailedStartRule {
    /** The name of its finding. */
    public static final String NAME = "restart";

    private static final Pattern CAUSE = Pattern.compile("^Caused by: ");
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
        Failure first = failures.get(0);
        String said = Stream.concat(firstError(first).stream(), complaint(first).stream())
                .distinct()
                .collect(Collectors.joining("; then: "));
        Witness witness = Witness.of(names.in(first.node() + " cannot start after " + first.after())
                + (said.isEmpty() ? "" : "; its log says: " + said));
        List<Result> results = new ArrayList<>();
        results.add(new Result.Check(new Finding(NAME, Verdict.invalid(witness), details), Cause.CANNOT_START));
        results.add(new Result.Remark(first.how()));
        List<String> lines = lines(first);
        lines.stream()
                .skip(Math.max(0, lines.size() - LINES_SHOWN))
                .forEach(line -> results.add(new Result.Remark("log: " + line)));
        return results;
    }

    private static List<String> lines(Failure failure) {
        return failure.log().stream()
                .filter(line -> !line.isBlank() && !STACK_FRAME.matcher(line).matches())
                .map(line -> Excerpts.line(line.strip()))
                .toList();
    }

    /** The innermost cause of an exception says more than the line about the exit that follows it. */
    private static Optional<String> complaint(Failure failure) {
        return last(failure, CAUSE).or(() -> last(failure, COMPLAINT)).or(() -> firstError(failure));
    }

    private static Optional<String> firstError(Failure failure) {
        return Optional.ofNullable(failure.firstError()).map(line -> Excerpts.line(line.strip()));
    }

    private static Optional<String> last(Failure failure, Pattern pattern) {
        return lines(failure).stream()
                .filter(line -> pattern.matcher(line).find())
                .reduce((first, last) -> last);
    }
}
