package dev.faultline.harness.measure;

import dev.faultline.checkers.history.Operation;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a run was driven, which its history does not show.
 *
 * <p><b>Internal.</b> This type is public only for use by other Faultline packages. Do not use it in new code.
 *
 * @param clients client threads; 0 to infer their number from the history
 * @param rate operations a second requested; 0 when none was
 * @param from the moment from which the history has every operation, in nanoseconds
 * @param limit the moment at which the load was to end, in nanoseconds
 * @param slowAfter an operation that takes longer counts as down
 * @param level the consistency level that an operation requested; null where all clients request the same
 * @param loadPerProcessor the load average of the machine that ran clients and nodes, divided by its processors; 0 when unknown
 * @param routed whether clients move between nodes. A node may then get no operations at all, so recovery is measured for
 *     all clients together
 */
public record Conditions(
        int clients,
        double rate,
        long from,
        long limit,
        Duration slowAfter,
        Function<Operation, @Nullable String> level,
        double loadPerProcessor,
        boolean routed) {
    /** For a history that comes without its test. */
    public static final Conditions UNKNOWN =
            new Conditions(0, 0, 0, Long.MAX_VALUE, Duration.ofSeconds(1), operation -> null, 0);

    /** For clients that stay with their nodes. */
    public Conditions(
            int clients,
            double rate,
            long from,
            long limit,
            Duration slowAfter,
            Function<Operation, @Nullable String> level,
            double loadPerProcessor) {
        this(clients, rate, from, limit, slowAfter, level, loadPerProcessor, false);
    }
}
