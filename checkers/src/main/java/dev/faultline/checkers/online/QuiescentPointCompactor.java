package dev.faultline.checkers.online;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.model.CasRegister;
import dev.faultline.checkers.model.Counter;
import dev.faultline.checkers.model.FifoQueue;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Register;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the history of a linearizable object at the last operation that determines its state and overlaps no other
 * successful or open operation.
 *
 * <p>In every linearization, all operations that succeeded earlier precede that operation, and all that were invoked
 * later follow it. The prefix can therefore be replaced by one operation that puts a new object into the same state.
 * Operations of unknown outcome may fall on either side, so they are kept, and one that already took effect may be
 * applied again. This can hide a violation, but never causes a false positive.
 *
 * @param state derives the object's state from an operation
 * @param keyed whether every value is {@code [key v]}
 */
record QuiescentPointCompactor(State state, boolean keyed) implements PrefixCompactor {

    /** A function and its argument, without the key. */
    record Call(String function, @Nullable Object argument) {}

    /** Derives the state of an object from a single operation. */
    interface State {
        /**
         * Returns a call that puts a new object into the state after this successful operation, or empty if the
         * operation does not determine the state.
         */
        Optional<Call> after(Call answered);
    }

    /** Returns the cut for objects with this initial state. For unsupported models it keeps every event. */
    static PrefixCompactor of(Model<?> model, boolean keyed) {
        if (model instanceof CasRegister register) {
            return new QuiescentPointCompactor(call -> ofRegister(call, register.nilIsValue()), keyed);
        }
        if (model instanceof Register register) {
            return new QuiescentPointCompactor(call -> ofRegister(call, register.nilIsValue()), keyed);
        }
        if (model.equals(new Counter())) {
            return new QuiescentPointCompactor(call -> found("read", call, "add"), keyed);
        }
        return model.equals(new FifoQueue())
                ? new QuiescentPointCompactor(QuiescentPointCompactor::ofQueue, keyed)
                : PrefixCompactor.NONE;
    }

    private static Optional<Call> ofRegister(Call call, boolean nilIsValue) {
        if (call.function.equals("cas")) {
            return call.argument instanceof List<?> pair && pair.size() == 2
                    ? Optional.of(new Call("write", pair.get(1)))
                    : Optional.empty();
        }
        return call.function.equals("write") || nilIsValue
                ? Optional.of(new Call("write", call.argument))
                : found("read", call, "write");
    }

    private static Optional<Call> found(String read, Call call, String write) {
        return call.function.equals(read) && call.argument != null
                ? Optional.of(new Call(write, call.argument))
                : Optional.empty();
    }

    /** A dequeue of nil shows that the queue is empty, which is its initial state. */
    private static Optional<Call> ofQueue(Call call) {
        return call.function.equals("dequeue") && call.argument == null ? Optional.of(call) : Optional.empty();
    }

    @Override
    public List<Event> left(List<Event> past) {
        EventPairing pairs = EventPairing.of(past);
        int running = 0;
        int alone = -1;
        int settled = -1;
        for (int rank = 0; rank < past.size(); rank++) {
            if (pairs.begins(rank) && pairs.mayAnswer(rank)) {
                alone = running == 0 ? rank : -1;
                running++;
            } else if (past.get(rank).type() == EventType.OK) {
                running--;
                settled = alone >= 0 && state.after(call(past.get(rank))).isPresent() ? rank : settled;
            }
        }
        return settled < 0 ? past : since(past, pairs, settled);
    }

    private List<Event> since(List<Event> past, EventPairing pairs, int settled) {
        List<Event> left = new ArrayList<>();
        for (int rank = 0; rank < settled; rank++) {
            if (pairs.begins(rank)
                    && pairs.isUnknown(rank)
                    && !past.get(rank).function().equals("read")) {
                left.add(past.get(rank));
                left.add(past.get(pairs.other(rank)));
            }
        }
        Event event = past.get(settled);
        Call call = state.after(call(event)).orElseThrow();
        Object value = keyed && event.value() instanceof List<?> pair
                ? Collections.unmodifiableList(Arrays.asList(pair.get(0), call.argument))
                : call.argument;
        left.add(new Event(
                -1, EventType.INVOKE, event.process(), call.function, value, event.time(), null, event.extra()));
        left.add(new Event(-1, EventType.OK, event.process(), call.function, value, event.time(), null, event.extra()));
        for (int rank = settled + 1; rank < past.size(); rank++) {
            if (pairs.begins(rank) || pairs.other(rank) > settled) {
                left.add(past.get(rank));
            }
        }
        return left;
    }

    private Call call(Event event) {
        Object value = keyed && event.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : event.value();
        return new Call(event.function(), value);
    }
}
