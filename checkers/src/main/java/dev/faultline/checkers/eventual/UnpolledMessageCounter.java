package dev.faultline.checkers.eventual;

import dev.faultline.checkers.eventual.PartitionLog.Message;
import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Counts the acknowledged messages that no poll or read returned. They are expected if the consumers stopped early. But
 * if a consumer's last poll began after the acknowledgement and returned nothing, the message may be either lost or
 * late.
 */
final class UnpolledMessageCounter {
    private static final int NAMED_MAX = 5;

    private final List<String> named = new ArrayList<>();
    private int acknowledged;
    private int unseen;
    private int overdue;

    /** @param drained by key, the latest rank at which a consumer began its last poll and got nothing */
    UnpolledMessageCounter(List<Operation> operations, LogReconstruction logs, ToIntFunction<Object> drained) {
        for (PartitionLog log : logs.all()) {
            int polledAt = drained.applyAsInt(log.key);
            for (Message message : log.messages()) {
                acknowledged += message.acknowledged ? 1 : 0;
                if (message.acknowledged && message.shownBy == PartitionLog.NONE) {
                    unseen++;
                    if (operations.get(message.sentBy).completedRank() < polledAt && overdue++ < NAMED_MAX) {
                        named.add(Edn.print(message.value) + " of key " + Edn.print(log.key));
                    }
                }
            }
        }
    }

    /** Why a history without anomalies is not VALID. */
    Optional<String> whyUnknown() {
        return overdue == 0
                ? Optional.empty()
                : Optional.of("unseen: " + neverPolled(overdue)
                        + ", though a consumer's last poll began later and came back empty: "
                        + String.join(", ", named) + (overdue > NAMED_MAX ? " ..." : ""));
    }

    /** What a VALID does not cover. */
    Optional<String> remark() {
        return unseen == 0
                ? Optional.empty()
                : Optional.of(
                        neverPolled(unseen) + "; no consumer polled to the end after that, so a loss would not show");
    }

    private String neverPolled(int count) {
        return count + " of " + acknowledged + " acknowledged messages " + (count == 1 ? "was" : "were")
                + " never polled";
    }
}
