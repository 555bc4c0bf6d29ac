package dev.faultline.harness.system;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What an empty member needs in order to join its cluster.
 *
 * @param command changes the membership, on a surviving member. Its argument fills in the placeholders for the lost one
 * @param afterStart is like that command, but follows the start of the new member
 * @param variables those of the new member, with the same placeholders
 * @param caughtUp succeeds on the new member once it has its data
 * @param timeout for each command with its repetitions, and for the catch-up
 */
public record RebuildSteps(
        Optional<Function<UnaryOperator<String>, Action.Step>> command,
        Optional<Function<UnaryOperator<String>, Action.Step>> afterStart,
        Map<String, String> variables,
        Optional<Action.Step> caughtUp,
        Duration timeout) {
    /** For a member that joins by itself. */
    public static final RebuildSteps NONE =
            new RebuildSteps(Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Duration.ofMinutes(1));

    public RebuildSteps {
        variables = Map.copyOf(variables);
    }
}
