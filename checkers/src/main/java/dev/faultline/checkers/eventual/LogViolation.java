package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Cited;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of one log anomaly.
 *
 * @param summary one sentence that states the anomaly
 * @param why one sentence for each operation involved
 */
record LogViolation(String summary, List<String> why, List<Cited> cited) {
    LogViolation {
        why = List.copyOf(why);
        cited = List.copyOf(cited);
    }

    private static String of(Object key) {
        return "key " + Edn.print(key) + ": ";
    }

    private static String sent(Operation send, @Nullable Object value) {
        return WitnessPhrases.who(send) + " sent " + Edn.print(value)
                + (send.isOk() ? ", acknowledged" : ", with an unknown outcome")
                + WitnessPhrases.at(send.completedAt());
    }

    private static String polled(Operation poll, String what) {
        return WitnessPhrases.who(poll)
                + (poll.function().equals("read") ? " read " : " polled ")
                + what
                + WitnessPhrases.at(poll.completedAt());
    }

    private static String seen(Operation by, @Nullable Object value, long offset) {
        String at = Edn.print(value) + " at offset " + offset;
        return !by.function().equals("read") && !LogOperationParser.polls(by)
                ? sent(by, value) + ", at offset " + offset
                : polled(by, at);
    }

    static LogViolation lost(PartitionLog log, PartitionLog.Message message, Operation send, Operation beyond) {
        String value = Edn.print(message.value);
        return new LogViolation(
                of(log.key) + "message " + value + " is lost: it was acknowledged at offset " + message.offset
                        + ", and no poll returned it, though polls went on to offset " + log.highest,
                List.of(sent(send, message.value), polled(beyond, "offset " + log.highest + ", which comes after it")),
                List.of(Cited.lost(send, "sent the lost message"), Cited.context(beyond, "polled a later message")));
    }

    static LogViolation gone(PartitionLog log, PartitionLog.Message message, Operation send, Operation read) {
        String where = message.offset == LogOperationParser.NO_OFFSET ? "" : " at offset " + message.offset;
        return new LogViolation(
                of(log.key) + "message " + Edn.print(message.value) + " is lost: it was acknowledged" + where
                        + ", and is not in the log",
                List.of(sent(send, message.value), polled(read, "the whole log without it")),
                List.of(Cited.lost(send, "sent the lost message"), Cited.context(read, "read the whole log")));
    }

    /**
     * Explains a message that the log lacks, although its transaction was seen to commit.
     *
     * @param shown the message that was seen: this one, or another of its transaction
     */
    static LogViolation undone(
            PartitionLog log,
            PartitionLog.Message message,
            Operation send,
            PartitionLog.Message shown,
            Operation by,
            Operation read) {
        String value = Edn.print(message.value);
        String what = shown == message ? "it" : Edn.print(shown.value) + " of the same transaction";
        return new LogViolation(
                of(log.key) + "message " + value + " is lost: it is not in the log, though " + what + " was seen",
                List.of(sent(send, message.value), polled(by, what), polled(read, "the whole log without " + value)),
                List.of(
                        Cited.lost(send, "sent the lost message"),
                        Cited.context(by, "saw that the transaction had committed"),
                        Cited.context(read, "read the whole log")));
    }

    static LogViolation passedOver(PartitionLog log, PartitionLog.Message message, Operation beyond, Operation read) {
        return new LogViolation(
                of(log.key) + "message " + Edn.print(message.value) + " is stored at offset " + message.offset
                        + ", and no poll returned it, though polls went on to offset " + log.highest,
                List.of(polled(beyond, "offset " + log.highest), seen(read, message.value, message.offset)),
                List.of(Cited.culprit(beyond, "polled a later message"), Cited.context(read, "found it in the log")));
    }

    static LogViolation aborted(PartitionLog log, PartitionLog.Message message, Operation send, Operation poll) {
        String value = Edn.print(message.value);
        return new LogViolation(
                of(log.key) + "message " + value + " was polled, though its send had failed",
                List.of(
                        WitnessPhrases.who(send) + " was told that sending " + value + " failed"
                                + WitnessPhrases.at(send.completedAt()),
                        polled(poll, value)),
                List.of(Cited.culprit(send, "failed, but took effect"), Cited.context(poll, "polled it")));
    }

    static LogViolation unsent(PartitionLog log, PartitionLog.Message message, Operation poll) {
        String value = Edn.print(message.value);
        return new LogViolation(
                of(log.key) + "message " + value + " was polled, but no client had sent it by then",
                List.of(polled(poll, value)),
                List.of(Cited.culprit(poll, "polled a message that no client had sent")));
    }

    static LogViolation inconsistent(
            PartitionLog log,
            long offset,
            @Nullable Object one,
            Operation by,
            @Nullable Object other,
            Operation later) {
        return new LogViolation(
                of(log.key) + "offset " + offset + " holds different messages: " + Edn.print(one) + " and "
                        + Edn.print(other),
                List.of(seen(by, one, offset), seen(later, other, offset)),
                List.of(
                        Cited.context(by, "found " + Edn.print(one)),
                        Cited.culprit(later, "found " + Edn.print(other))));
    }

    static LogViolation duplicate(
            PartitionLog log, PartitionLog.Message message, Operation by, long again, Operation later) {
        String value = Edn.print(message.value);
        return new LogViolation(
                of(log.key) + "message " + value + " was sent once but is stored at offsets " + message.offset + " and "
                        + again,
                List.of(seen(by, message.value, message.offset), seen(later, message.value, again)),
                List.of(
                        Cited.context(by, "found it at offset " + message.offset),
                        Cited.culprit(later, "found it at offset " + again)));
    }

    static LogViolation sentBack(PartitionLog log, Operation before, long offset, Operation later, long lower) {
        return new LogViolation(
                of(log.key) + WitnessPhrases.who(later) + " sent a message that was stored at offset " + lower
                        + ", after an earlier one of its own was stored at offset " + offset,
                List.of(
                        "first: " + before.call() + WitnessPhrases.at(before.completedAt()),
                        "then: " + later.call() + WitnessPhrases.at(later.completedAt())),
                List.of(Cited.context(before, "sent before"), Cited.culprit(later, "stored at a lower offset")));
    }

    /**
     * Explains a poll that skipped messages.
     *
     * @param before the poll that returned offset {@code from}; null if the consumer had to start at the beginning
     */
    static LogViolation skipped(
            PartitionLog log,
            long from,
            long to,
            int count,
            @Nullable Operation before,
            Operation poll,
            Operation other) {
        PartitionLog.Message missed = log.missed(from);
        String message = Edn.print(missed.value) + " at offset " + missed.offset;
        String start = before == null ? "the beginning" : "offset " + from;
        return new LogViolation(
                of(log.key) + WitnessPhrases.who(poll) + " received offset " + to + " right after " + start
                        + ", skipping " + message + (count == 1 ? "" : " and " + (count - 1) + " more"),
                List.of(polled(poll, "offset " + to + " without it"), polled(other, message)),
                List.of(Cited.culprit(poll, "skipped messages"), Cited.context(other, "received a skipped message")));
    }

    static LogViolation wentBack(PartitionLog log, long from, long to, Operation before, Operation poll) {
        return new LogViolation(
                of(log.key) + WitnessPhrases.who(poll) + " received offset " + to
                        + (to == from ? " twice" : " after offset " + from) + ", without having been reassigned",
                List.of(polled(before, "offset " + from), polled(poll, "offset " + to)),
                List.of(Cited.context(before, "the previous poll"), Cited.culprit(poll, "moved backwards")));
    }
}
