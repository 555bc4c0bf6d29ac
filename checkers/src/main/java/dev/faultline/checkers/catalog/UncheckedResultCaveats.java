package dev.faultline.checkers.catalog;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.history.Origin;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Spelling;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.sanity.Likeness;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Qualifies a VALID verdict by what the models leave out: failed reads, and the yes or no of updates. None of these can
 * prove a violation. They make the verdict UNKNOWN if they hide the final state, and are otherwise listed as not checked.
 */
final class UncheckedResultCaveats {
    static final Set<String> PUTS = Set.of("enqueue", "push", "insert");
    private static final Set<String> FINAL_READS = Set.of("read", "get", "txn");

    private final History history;
    private final Operations all;
    private final List<FailedRead> failed;
    private @Nullable KeyBy keys;

    /** @param keys null to detect them */
    UncheckedResultCaveats(History history, @Nullable KeyBy keys) {
        this.history = history;
        this.keys = keys;
        this.all = history.columnsWithFailed();
        this.failed = FailedRead.in(all);
    }

    /** @param checksRefusals whether the model checks failed compare-and-sets */
    Finding qualify(Finding finding, boolean checksRefusals) {
        Optional<String> whyUnknown = missingMessages().or(this::failedFinalRead);
        List<String> gaps = new ArrayList<>();
        if (whyUnknown.isEmpty() && finding.verdict() instanceof Valid) {
            UnreadUpdateFinder unread =
                    new UnreadUpdateFinder(all, call -> CounterUpdateAdapter.key(history, keys(), call));
            whyUnknown = unread.whyUnknown();
            unread.gap().or(this::untakenMessages).ifPresent(gaps::add);
        }
        if (whyUnknown.isPresent()) {
            return new Finding(finding.checker(), Unknown.Kind.NO_FINAL_READ.because(whyUnknown.get()), Map.of());
        }
        failedReads().ifPresent(gaps::add);
        if (!checksRefusals) {
            refusals().ifPresent(gaps::add);
        }
        updateResults().ifPresent(gaps::add);
        if (gaps.isEmpty()) {
            return finding;
        }
        Map<String, Object> details = new LinkedHashMap<>(finding.details());
        details.merge(
                Finding.NOT_CHECKED,
                gaps,
                (own, more) ->
                        Stream.concat(((List<?>) own).stream(), gaps.stream()).toList());
        return new Finding(finding.checker(), finding.verdict(), details);
    }

    /** Finds a queue that still owed messages when it said that it was empty, or when a drain failed. */
    private Optional<String> missingMessages() {
        Map<List<?>, FailedRead> last = new LinkedHashMap<>();
        calls(Set.of("drain"), op -> all.failed()[op])
                .forEach(drain -> last.put(key(drain), new FailedRead(drain, "")));
        Set<Integer> empty = new HashSet<>();
        failed.stream().filter(FailedRead::saysEmpty).forEach(read -> {
            empty.add(read.call().invokedRank());
            last.merge(
                    key(read.call()),
                    read,
                    (a, b) -> a.call().invokedRank() > b.call().invokedRank() ? a : b);
        });
        if (last.isEmpty()) {
            return Optional.empty();
        }
        Map<List<?>, List<Operation>> queues = history.judged().stream()
                .filter(call -> !empty.contains(call.invokedRank()))
                .collect(Collectors.groupingBy(this::key));
        for (FailedRead read : last.values()) {
            int missing = missing(
                    queues.getOrDefault(key(read.call()), List.of()),
                    read.call().invokedRank());
            if (missing > 0) {
                return Optional.of(missing + (missing == 1 ? " acknowledged message" : " acknowledged messages")
                        + " never left the queue, and a later "
                        + (read.saysEmpty()
                                ? read + "; if that means that the queue was empty, pass " + read.option()
                                : "drain failed"));
            }
        }
        return Optional.empty();
    }

    /** Counts the messages that were acknowledged before this rank, and that no client can have taken. */
    private int missing(List<Operation> queue, int rank) {
        Map<@Nullable Object, Integer> owed = new HashMap<>();
        int perhapsTaken = 0;
        for (Operation call : queue) {
            Object value = (keys().equals(KeyBy.VALUE_TUPLE) ? call.withoutKey() : call).value();
            if (PUTS.contains(call.function()) && call.completedRank() < rank) {
                owed.merge(value, 1, Integer::sum);
            } else if (FailedRead.TAKES.contains(call.function())) {
                owed.merge(value, call.isOk() ? -1 : 0, Integer::sum);
                perhapsTaken += call.isOk() ? 0 : 1;
            } else if (call.function().equals("drain")) {
                if (!call.isOk() || !(value instanceof Collection<?> messages)) {
                    return 0;
                }
                messages.forEach(message -> owed.merge(message, -1, Integer::sum));
            }
        }
        return owed.values().stream().mapToInt(count -> Math.max(0, count)).sum() - perhapsTaken;
    }

    /** Finds an object whose final reads all failed. A read that succeeded later counts as a retry. */
    private Optional<String> failedFinalRead() {
        Map<List<?>, Operation> open = new LinkedHashMap<>();
        calls(FINAL_READS, op -> !all.ok()[op] && isFinal(op)).forEach(read -> open.putIfAbsent(key(read), read));
        if (open.isEmpty()) {
            return Optional.empty();
        }
        calls(FINAL_READS, op -> all.ok()[op] && isFinal(op)).forEach(read -> open.remove(key(read)));
        int first =
                open.values().stream().mapToInt(Operation::invokedRank).min().orElse(Operation.NEVER);
        calls(FINAL_READS, op -> all.ok()[op] && all.invoked()[op] > first).forEach(read -> open.remove(key(read)));
        return open.values().stream()
                .findFirst()
                .map(read -> "no final read"
                        + (keys().equals(KeyBy.NONE)
                                ? ""
                                : " of key " + Edn.print(key(read).get(0)))
                        + " succeeded, so the history does not show what the system held at the end");
    }

    private boolean isFinal(int op) {
        int end = all.completed()[op];
        return Boolean.TRUE.equals(history.extra(all.invoked()[op], "final?"))
                || (end != Operation.NEVER && Boolean.TRUE.equals(history.extra(end, "final?")));
    }

    /** Finds messages that must still be in a queue. The checker of a drained queue accounts for them itself. */
    private Optional<String> untakenMessages() {
        if (Collections.disjoint(FailedRead.TAKES, all.functionTable())
                || all.functionTable().contains("drain")) {
            return Optional.empty();
        }
        long left = numbers(PUTS, op -> all.ok()[op]).count()
                - calls(FailedRead.TAKES, op -> !all.failed()[op])
                        .filter(take -> !take.isOk() || FailedRead.result(take) != null)
                        .count();
        return left > 0
                ? Optional.of("messages that no client took (end the history by emptying the queue)")
                : Optional.empty();
    }

    /** Names the commonest error that may be an answer. */
    private Optional<String> failedReads() {
        Map<String, List<FailedRead>> byError = failed.stream()
                .filter(read -> read.isOpenIn(history) && !Spelling.isOutage(read.error()))
                .filter(read -> !read.error().isEmpty()
                        || (read.isOfQueue() && read.call().outcome() == Outcome.FAIL))
                .collect(Collectors.groupingBy(FailedRead::error, TreeMap::new, Collectors.toList()));
        return byError.values().stream()
                .max(Comparator.comparingInt(List::size))
                .map(reads -> reads.get(0))
                .map(read -> read.error().isEmpty()
                        ? "why a " + read.call().function()
                                + " failed (if the queue was empty, record a success with nil)"
                        : "why a " + read + " (if there was no value, pass " + read.option()
                                + (read.isOfQueue() ? ")" : ", and for a register --nil-reads initial)"));
    }

    private Optional<String> refusals() {
        if (calls(Set.of("cas"), op -> all.failed()[op])
                .allMatch(cas -> Spelling.isOutage(String.valueOf(cas.error())))) {
            return Optional.empty();
        }
        List<String> functions = all.functionTable();
        String options = " (--model cas-register-observed"
                + (keys().equals(KeyBy.NONE) ? "" : " --key-by " + keys().name())
                + (functions.contains("get") ? " --function get=read" : "")
                + (functions.contains("put") ? " --function put=write" : "") + ")";
        return Optional.of("whether compare-and-sets were rightly refused"
                + (Set.of("read", "write", "get", "put", "cas").containsAll(functions) ? options : ""));
    }

    /** The reader of call records marks the updates that returned a yes or no. */
    private Optional<String> updateResults() {
        Set<String> functions = new TreeSet<>();
        for (int op = 0; history.origin().format() == Origin.Format.CALLS && op < all.size(); op++) {
            if (history.extra(all.invoked()[op], "returned") instanceof Boolean) {
                functions.add(all.functionTable().get(all.functions()[op]));
            }
        }
        return functions.isEmpty()
                ? Optional.empty()
                : Optional.of("whether the yes or no that " + String.join(" and ", functions) + " returned was right");
    }

    private Stream<Operation> calls(Set<String> functions, IntPredicate which) {
        return numbers(functions, which).mapToObj(all::operation);
    }

    private IntStream numbers(Set<String> functions, IntPredicate which) {
        return IntStream.range(0, Collections.disjoint(functions, all.functionTable()) ? 0 : all.size())
                .filter(op -> functions.contains(all.functionTable().get(all.functions()[op])) && which.test(op));
    }

    /** The key is wrapped because it may be null. */
    private List<?> key(Operation call) {
        return Collections.singletonList(CounterUpdateAdapter.key(history, keys(), call));
    }

    private KeyBy keys() {
        if (keys == null) {
            keys = Likeness.of(history)
                    .map(like -> like.model().equals("map") ? KeyBy.VALUE_TUPLE : like.keyBy())
                    .orElse(KeyBy.NONE);
        }
        return keys;
    }
}
