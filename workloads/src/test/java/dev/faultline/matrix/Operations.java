package dev.faultline.matrix;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What each request does to the data, including the defects that belong to one kind of request.
 *
 * @param data the numbers under each key, which this class only reads
 * @param key the key that the request is about
 * @param always says whether a defect is switched on, and is asked only when that defect would change the result
 * @param sometimes the same, for a defect that strikes only now and then
 */
record Operations(Map<String, List<Long>> data, String key, Predicate<Defect> always, Predicate<Defect> sometimes) {
    /** Small, so that even a slow run reads a second page. */
    private static final int FIRST_PAGE = 4;

    /** A reply, and the changes that go with it. */
    record Effect(int status, String body, Map<String, List<Long>> changes) {
        static Effect of(int status) {
            return new Effect(status, "{}", Map.of());
        }

        static Effect value(Object value) {
            return new Effect(200, "{\"value\": " + value + "}", Map.of());
        }

        Effect with(Map<String, List<Long>> newChanges) {
            return new Effect(status, body, newChanges);
        }
    }

    Effect of(Request request) {
        List<Long> held = data.getOrDefault(key, List.of());
        long first = held.isEmpty() ? 0 : held.get(0);
        return switch (request.section() + " " + request.function()) {
            case "probe probe" -> Effect.of(200);
            case "ids generate" ->
                first > 1 && sometimes.test(Defect.REPEATS_ID)
                        ? Effect.value(1)
                        : Effect.value(first + 1).with(Map.of(key, List.of(first + 1)));
            case "set add", "queue enqueue" -> store(append(held, value(request)));
            case "set read" -> page(held, request.arguments().size() > 1 ? (int) request.number(1) : 0);
            case "register read", "counter read" -> held.isEmpty() ? Effect.of(404) : Effect.value(first);
            case "register write" -> store(List.of(value(request)));
            case "register cas" -> compareAndSet(held.equals(List.of(request.number(2))), request.number(1));
            case "counter add" -> store(List.of(first + value(request)));
            case "bank open" -> store(List.of(request.number(1)));
            case "bank read" -> balances();
            case "bank transfer" -> transfer(first, request);
            case "queue dequeue" -> dequeue(held);
            default -> throw new IllegalArgumentException("unknown request " + request);
        };
    }

    private long value(Request request) {
        return request.number(1) + (sometimes.test(Defect.CORRUPTS_VALUE) ? 1_000_000_007 : 0);
    }

    private Effect store(List<Long> numbers) {
        return Effect.of(200).with(Map.of(key, numbers));
    }

    private Effect page(List<Long> elements, int cursor) {
        int from = Math.min(cursor, elements.size());
        if (from > 0 && sometimes.test(Defect.INVENTS_ELEMENT)) {
            return lastPage(append(elements, 1_000_000_007), from);
        }
        if (from > 0 && sometimes.test(Defect.REPEATS_ELEMENT)) {
            return lastPage(append(elements, elements.get(elements.size() - 1)), from);
        }
        if (from > 0 || elements.size() <= FIRST_PAGE + 1) {
            return lastPage(elements, from);
        }
        int next = FIRST_PAGE + (always.test(Defect.PAGES_SKIP) ? 1 : 0) - (always.test(Defect.PAGES_OVERLAP) ? 1 : 0);
        return Effect.value(
                elements.subList(0, FIRST_PAGE) + ", \"next\": " + (always.test(Defect.PAGES_END_EARLY) ? null : next));
    }

    private static Effect lastPage(List<Long> elements, int from) {
        return Effect.value(elements.subList(from, elements.size()) + ", \"next\": null");
    }

    private static List<Long> append(List<Long> numbers, long number) {
        return Stream.concat(numbers.stream(), Stream.of(number)).toList();
    }

    private boolean rejectsAll() {
        return always.test(Defect.REJECTS_ALL) || always.test(Defect.REJECTS_ALL_LATER);
    }

    private Effect compareAndSet(boolean matches, long value) {
        if (matches || always.test(Defect.IGNORES_CONDITION)) {
            return rejectsAll() ? Effect.of(409) : store(List.of(value));
        }
        return Effect.of(always.test(Defect.HIDES_MISMATCH) ? 200 : 409)
                .with(always.test(Defect.REJECTS_BUT_WRITES) ? Map.of(key, List.of(value)) : Map.of());
    }

    private Effect balances() {
        long inTransit = sometimes.test(Defect.TORN_READ) ? 1 : 0;
        return Effect.value(data.keySet().stream()
                .map(account -> "\"" + account + "\": " + (balance(account) + (account.equals("0") ? inTransit : 0)))
                .collect(joining(", ", "{", "}")));
    }

    private long balance(String account) {
        return data.getOrDefault(account, List.of(0L)).get(0);
    }

    private Effect transfer(long balance, Request request) {
        long left = balance - request.number(1);
        if ((left < 0 && !always.test(Defect.IGNORES_CONDITION)) || rejectsAll()) {
            return Effect.of(409);
        }
        if (sometimes.test(Defect.HALF_TRANSFER)) {
            return store(List.of(left));
        }
        String named = request.arguments().get(2);
        String to = sometimes.test(Defect.PAYS_WRONG_ACCOUNT)
                ? data.keySet().stream()
                        .filter(other -> !other.equals(key) && !other.equals(named))
                        .findFirst()
                        .orElseThrow()
                : named;
        return Effect.of(200).with(Map.of(key, List.of(left), to, List.of(balance(to) + value(request))));
    }

    private Effect dequeue(List<Long> queue) {
        int size = queue.size();
        if (size == 0 || (size == 1 && always.test(Defect.FALSELY_EMPTY))) {
            return Effect.of(404);
        }
        if (size > 1 && always.test(Defect.REORDERS_QUEUE)) {
            return Effect.value(queue.get(size - 1)).with(Map.of(key, queue.subList(0, size - 1)));
        }
        return (sometimes.test(Defect.LOSES_DELIVERY) ? BrokenStore.UNAVAILABLE : Effect.value(queue.get(0)))
                .with(sometimes.test(Defect.DELIVERS_TWICE) ? Map.of() : Map.of(key, queue.subList(1, size)));
    }
}
