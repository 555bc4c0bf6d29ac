package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.model.FifoQueue;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.UnorderedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for FIFO queues with unique values (Henzinger, Sezgin and Vafeiadis, CONCUR 2013). A value that was never
 * dequeued counts as dequeued after the end. Apart from violations that involve a single value, there are two kinds: a
 * was enqueued before b, but b was dequeued before a; or a dequeue found the queue empty, although some value was
 * certainly present at every moment of it.
 *
 * <p>Crashed dequeues are assumed to remove the remaining values in order and as early as possible, which is the least
 * restrictive choice ({@link StackQueueIndex#assignCrashedTakes}). Each kind of violation then takes one linear sweep. Only
 * the second kind applies to unordered queues.
 */
final class QueueFastPath implements FastPath {
    private static final StackQueueIndex.Words WORDS = new StackQueueIndex.Words("enqueue", "dequeue", "peek", true);

    @Override
    public String name() {
        return "queue-order";
    }

    @Override
    public String about() {
        return "FIFO and unordered queues in which no value is enqueued twice";
    }

    @Override
    public Answer decide(Operations operations, Model<?> model) {
        boolean ordered = model.equals(new FifoQueue());
        if (!ordered && !model.equals(new UnorderedQueue())) {
            return new Answer.NotMine("the model is not an initially empty FIFO or unordered queue");
        }
        StackQueueIndex contents = new StackQueueIndex(operations, WORDS);
        if (contents.answer != null) {
            return contents.answer;
        }
        if (contents.peekCount() > 0) {
            return new Answer.NotMine("there is a peek: " + operations.operation(contents.peeks[0]));
        }
        contents.assignCrashedTakes();
        Answer wrong = ordered ? order(contents) : null;
        if (wrong == null) {
            wrong = EmptyResultCheck.judge(contents);
        }
        return wrong == null ? new Answer.Possible(new int[0]) : wrong;
    }

    private static @Nullable Answer order(StackQueueIndex contents) {
        EventNumbering moments = contents.moments;
        int[] valueByMoment = new int[moments.end() + 1];
        for (int value = 0; value < contents.puts.length; value++) {
            if (contents.puts[value] != StackQueueIndex.NONE) {
                valueByMoment[moments.invoked()[contents.puts[value]]] = value + 1;
                valueByMoment[contents.from[value]] = -value - 1;
            }
        }
        int latest = StackQueueIndex.NONE;
        for (int moment = 0; moment < moments.end(); moment++) {
            int entry = valueByMoment[moment];
            if (entry < 0 && (latest == StackQueueIndex.NONE || contents.until[-entry - 1] > contents.until[latest])) {
                latest = -entry - 1;
            } else if (entry > 0
                    && latest != StackQueueIndex.NONE
                    && contents.takes[entry - 1] != StackQueueIndex.NONE) {
                int second = entry - 1;
                if (moments.completed()[contents.takes[second]] < contents.until[latest]) {
                    return overtaken(contents, latest, second);
                }
            }
        }
        return null;
    }

    private static Answer overtaken(StackQueueIndex contents, int first, int second) {
        int end = contents.moments.completed()[contents.takes[second]];
        return new Answer.Impossible(
                new ConflictingOperations(contents)
                        .withValue(second, end)
                        .withValue(first, end)
                        .operations(),
                contents.show(first) + " was enqueued before " + contents.show(second) + ", which was dequeued "
                        + (contents.isKnownTaken(first) ? "before the other" : "and the other was not"));
    }
}
