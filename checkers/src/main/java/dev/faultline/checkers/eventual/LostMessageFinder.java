package dev.faultline.checkers.eventual;

import dev.faultline.checkers.eventual.PartitionLog.Gap;
import dev.faultline.checkers.eventual.PartitionLog.Message;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.checkers.verdict.Losses;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Distinguishes lost messages from those that were not polled yet. A message is lost if no poll returned it, although
 * some poll returned a later offset.
 *
 * <p>In a consumer group, a poll that crashed may have consumed a message, and the group then continues after it. A
 * message that such a poll may have consumed is not reported as lost, unless another consumer passed its offset without
 * receiving it.
 *
 * <p>A read of the whole log removes this doubt. It must contain every message whose send was known to have succeeded
 * when the read began, because it was acknowledged, or because a client saw it or another message of its transaction. A
 * message that the read contains but the polls passed was skipped rather than lost.
 */
final class LostMessageFinder {
    private final List<Operation> operations;
    private final LogViolations breaches;

    /** For the crashed polls in invocation order: their invocation ranks, and the running maximum of their ends. */
    private final int[] begun;

    private final int[] ended;

    /** By send or transaction: the first of its messages that any client saw. */
    private final Map<Integer, Message> firstShown = new HashMap<>();

    /** The acknowledged sends that are known to be either kept or lost, and the lost ones among them. */
    private final BitSet reported = new BitSet();

    private final BitSet lost = new BitSet();

    private int unseen;

    /**
     * Prepares the search for lost messages.
     *
     * @param crashed the polls of unknown outcome
     */
    LostMessageFinder(History history, IntArrayList crashed, LogViolations breaches) {
        this.operations = history.operations();
        this.breaches = breaches;
        this.begun = new int[crashed.size()];
        this.ended = new int[crashed.size()];
        Arrays.setAll(begun, i -> operations.get(crashed.getInt(i)).invokedRank());
        findEnds(history);
        for (int i = 1; i < ended.length; i++) {
            ended[i] = Math.max(ended[i], ended[i - 1]);
        }
    }

    /** A crashed poll ends with the next event of its process, or with the history. */
    private void findEnds(History history) {
        Arrays.fill(ended, history.size());
        Map<ProcessId, Integer> open = new HashMap<>();
        int next = 0;
        for (int rank = 0; rank < history.size() && (next < begun.length || !open.isEmpty()); rank++) {
            boolean begins = next < begun.length && begun[next] == rank;
            if (begins || !open.isEmpty()) {
                ProcessId process = history.event(rank).process();
                Integer poll = begins ? open.put(process, next++) : open.remove(process);
                if (poll != null) {
                    ended[poll] = rank;
                }
            }
        }
    }

    /** Acknowledged messages that no poll returned, without the lost ones. */
    int unseen() {
        return unseen;
    }

    Optional<Losses> losses() {
        return reported.isEmpty() ? Optional.empty() : Optional.of(new Losses(sends(reported), sends(lost)));
    }

    private List<Operation> sends(BitSet numbers) {
        return numbers.stream().mapToObj(operations::get).toList();
    }

    void find(Collection<PartitionLog> logs) {
        logs.stream()
                .flatMap(log -> log.messages().stream())
                .filter(message -> message.sentBy != PartitionLog.NONE)
                .forEach(message ->
                        firstShown.merge(message.sentBy, message, (a, b) -> a.shownRank <= b.shownRank ? a : b));
        for (PartitionLog log : logs) {
            Gap[] gaps = log.gaps();
            for (Message message : log.messages()) {
                if (message.sentBy != PartitionLog.NONE && !findGone(log, message) && message.acknowledged) {
                    findPassedOver(log, message, gaps);
                }
            }
        }
    }

    /** Reports the message and returns true if the last read of the whole log had to contain it, but does not. */
    private boolean findGone(PartitionLog log, Message message) {
        if (log.readBy == PartitionLog.NONE) {
            return false;
        }
        Operation read = operations.get(log.readBy);
        Operation send = operations.get(message.sentBy);
        Message shown = firstShown.getOrDefault(message.sentBy, message);
        boolean acknowledgedBefore = message.acknowledged && send.completedRank() < read.invokedRank();
        if (!acknowledgedBefore && shown.shownRank > read.invokedRank()) {
            return false;
        }
        reported.set(message.sentBy, message.acknowledged);
        if (message.readBy >= log.readBy) {
            return false;
        }
        lost.set(message.sentBy, message.acknowledged);
        breaches.add(
                LogAnomaly.LOST_WRITE,
                () -> acknowledgedBefore
                        ? LogViolation.gone(log, message, send, read)
                        : LogViolation.undone(log, message, send, shown, operations.get(shown.shownBy), read));
        return true;
    }

    private void findPassedOver(PartitionLog log, Message message, Gap[] gaps) {
        if (message.polledBy != PartitionLog.NONE) {
            return;
        }
        Operation send = operations.get(message.sentBy);
        boolean behind = message.offset != LogOperationParser.NO_OFFSET && message.offset < log.highest;
        if (!behind || isTaken(message, gaps[log.index(message.offset)])) {
            unseen++;
        } else if (message.readBy != PartitionLog.NONE) {
            breaches.add(
                    LogAnomaly.POLL_SKIP,
                    () -> LogViolation.passedOver(
                            log, message, operations.get(log.highestBy), operations.get(message.readBy)));
        } else {
            reported.set(message.sentBy);
            lost.set(message.sentBy);
            breaches.add(
                    LogAnomaly.LOST_WRITE, () -> LogViolation.lost(log, message, send, operations.get(log.highestBy)));
        }
    }

    /**
     * Whether a crashed poll may have consumed the message, because it was in flight after the send began and before
     * the group moved on.
     */
    private boolean isTaken(Message message, Gap gap) {
        if (gap.passed() || begun.length == 0) {
            return false;
        }
        int at = Arrays.binarySearch(begun, gap.until());
        int before = (at < 0 ? -at - 1 : at) - 1;
        int sent = operations.get(message.sentBy).invokedRank();
        return before >= 0 && ended[before] > sent;
    }
}
