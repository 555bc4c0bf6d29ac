package dev.faultline.compose.internal;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.store.internal.CheckRecord.Outcome;
import dev.faultline.harness.system.internal.NamedCheck;
import dev.faultline.harness.system.internal.NamedCheck.Answer;
import dev.faultline.harness.system.internal.UserCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A check that is a command.
 *
 * @param expectsOutput whether it must print something or nothing; empty if its exit code decides
 */
public record CommandProbe(UserCommand command, Optional<Boolean> expectsOutput) implements NamedCheck.Probe {
    private static final Pattern ERROR = Pattern.compile(
            "(?im)(?<!assertion)error(:| \\d)|fatal:|exception:|not found|no such|refused|denied|^curl: \\(");
    private static final Pattern HARMLESS = Pattern.compile("(?i)\\s*|.*\\b(warning|notice)\\b.*");

    @Override
    public Answer evaluate(Cluster cluster, List<Node> entry, Duration timeout)
            throws IOException, InterruptedException {
        Shell.Result result = command.run(cluster, command.addresses(entry), timeout);
        String output = (result.err() + "\n" + result.out()).strip();
        if (result.timedOut()) {
            return Answer.of(Outcome.NO_ANSWER, "it " + result.summary(timeout));
        }
        Outcome outcome = outcome(result);
        String text = result.ok() && !output.isEmpty()
                ? output
                : "it exited with code " + result.exit() + (output.isEmpty() ? " and printed nothing" : ": " + output);
        return new Answer(
                outcome,
                text,
                outcome == Outcome.FAILED && ERROR.matcher(result.err()).find());
    }

    /** Pipelines and {@code psql -f} exit with code 0 after an error, which must not pass for an empty result. */
    private Outcome outcome(Shell.Result result) {
        if (!result.ok()) {
            return result.exit() == 1 && expectsOutput.isEmpty() ? Outcome.FAILED : Outcome.NO_ANSWER;
        }
        if (ERROR.matcher(result.err()).find()) {
            return Outcome.NO_ANSWER;
        }
        if (expectsOutput.isEmpty()) {
            return Outcome.TRUE;
        }
        if (!result.out().isBlank()) {
            return expectsOutput.get() ? Outcome.TRUE : Outcome.FALSE;
        }
        if (!result.err().lines().allMatch(HARMLESS.asMatchPredicate())) {
            return Outcome.NO_ANSWER;
        }
        return expectsOutput.get() ? Outcome.FAILED : Outcome.TRUE;
    }
}
