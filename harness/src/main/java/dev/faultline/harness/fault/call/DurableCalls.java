package dev.faultline.harness.fault.call;

import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.relay.CallMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Picks the calls that make something permanent from the messages of a migration. Any thread may use it. */
public final class DurableCalls {
    /** Unlike a statement that changes rows, these may have had an effect although they report no rows. */
    private static final Set<String> WITHOUT_ROW_COUNT = Set.of(
            "SELECT", "CALL", "DO", "EXECUTE", "SET", "BEGIN", "COMMIT", "LOCK", "UNLOCK", "GRANT", "REVOKE", "CREATE");

    private static final int FIRST_HTTP_ERROR = 400;

    private record Connection(CallLink link, int number) {}

    private final List<DurableCall> calls = new ArrayList<>();
    private final Map<CallPoint, Integer> occurrences = new HashMap<>();
    private final Map<Connection, List<CallPoint>> unanswered = new HashMap<>();

    /** The second argument of {@link CallTraffic#arm(CallPoint, Predicate)} for either point of a {@link DurableCall}. */
    public static Predicate<CallMessage> counter() {
        return message -> !message.permanent().isEmpty() && !hasFailed(message) && !hasChangedNoRows(message);
    }

    private static boolean hasFailed(CallMessage message) {
        String result = message.result();
        return result.equals(CallMessage.ERROR)
                || (result.matches("\\d{3}") && Integer.parseInt(result) >= FIRST_HTTP_ERROR);
    }

    private static boolean hasChangedNoRows(CallMessage message) {
        return message.result().equals(CallMessage.EMPTY)
                && message.permanent().equals(List.of(message.call()))
                && message.commands().stream().noneMatch(WITHOUT_ROW_COUNT::contains);
    }

    /** Takes the next message, whether it is durable or not. */
    public synchronized void add(CallMessage message) {
        boolean counts = counter().test(message);
        List<CallPoint> requests = unanswered.computeIfAbsent(
                new Connection(message.link(), message.connection()), any -> new ArrayList<>());
        if (!message.isReply()) {
            if (counts) {
                requests.add(count(message));
            }
            return;
        }
        if (counts) {
            CallPoint after = count(message);
            // What a server pushes has no request.
            take(requests, message).ifPresent(before -> calls.add(new DurableCall(after, before, statement(message))));
        } else if (hasFailed(message) || !message.permanent().isEmpty()) {
            take(requests, message);
        }
    }

    /** Removes the requests that this reply answers, and returns the first. The last reply of a pipeline stands for all its writes. */
    private static Optional<CallPoint> take(List<CallPoint> requests, CallMessage reply) {
        Set<String> names = new HashSet<>(reply.permanent());
        names.add(reply.call());
        List<CallPoint> answered = new ArrayList<>();
        for (CallPoint request : requests) {
            if (names.remove(request.call())) {
                answered.add(request);
            }
        }
        requests.removeAll(answered);
        return answered.stream().findFirst();
    }

    private CallPoint count(CallMessage message) {
        CallPoint point = CallPoint.of(message);
        return point.withOccurrence(occurrences.merge(point, 1, Integer::sum));
    }

    private static String statement(CallMessage message) {
        List<String> changes = message.permanent();
        String others = changes.size() > 1 ? " +" + (changes.size() - 1) : "";
        return Stream.concat(Stream.of(message.call()), Stream.of(message.call().split("\\+", -1)))
                        .filter(changes::contains)
                        .findFirst()
                        .orElse(message.call() + " of " + changes.get(0))
                + others;
    }

    /** The durable calls so far, in the order of their replies. */
    public synchronized List<DurableCall> all() {
        return List.copyOf(calls);
    }
}
