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
    /** Python, mysql and many others exit with code 1 when they cannot reach the data. */
    private static final Pattern UNREACHED = Pattern.compile("(?i)connection (refused|reset)|ECONN(REFUSED|RESET)"
            + "|(can't|cannot|could not|failed to) connect|lost connection|too many (clients|connections)"
            + "|database is locked");
    /** redis-cli prints an error as if it were the result, and exits with code 0. */
    private static final Pattern REDIS_ERROR = Pattern.compile("ERR (unknown|wrong|syntax) |LOADING \\w+ is loading"
            + "|BUSY \\w+ is busy|MOVED \\d+ \\S*:\\d|(MASTERDOWN|CLUSTERDOWN|TRYAGAIN|NOAUTH|NOPERM|WRONGTYPE) ");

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
        if (outcome == Outcome.NO_ANSWER && result.exit() == 1 && output.isEmpty()) {
            text += "; if it ends with grep, append || true";
        }
        return new Answer(
                outcome,
                text,
                outcome == Outcome.FAILED && ERROR.matcher(result.err()).find());
    }

    /** Pipelines and {@code psql -f} exit with code 0 after an error, which must not pass for an empty result. */
    private Outcome outcome(Shell.Result result) {
        if (!result.ok()) {
            boolean answered = result.exit() == 1
                    && expectsOutput.isEmpty()
                    && !UNREACHED.matcher(result.err()).find();
            return answered ? Outcome.FAILED : Outcome.NO_ANSWER;
        }
        if (ERROR.matcher(result.err()).find()
                || REDIS_ERROR.matcher(result.out()).lookingAt()) {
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
