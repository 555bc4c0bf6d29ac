package dev.faultline.checkers.catalog;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Functions;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.history.Origin;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Replacements;
import dev.faultline.checkers.history.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A read or dequeue that did not succeed. Its error may really be an answer, such as "the queue is empty".
 *
 * @param error the error as text; empty if the history has none
 */
record FailedRead(Operation call, String error) {
    static final Set<String> READS = Set.of("read", "get");
    static final Set<String> TAKES = Set.of("dequeue", "pop", "poll");

    /** A queue in Go returns {@code ok: false} when it is empty. */
    private static final Pattern EMPTY = Pattern.compile(
            "empty|exhausted|no.?(more.?|such.?)?(message|item|element|job)|^ok: false$", Pattern.CASE_INSENSITIVE);

    private static final Pattern OTHER_SUBJECT =
            Pattern.compile("pool|resource|retr|attempt|reply|response", Pattern.CASE_INSENSITIVE);

    /** The failed reads of one value each, in the order of their invocations. */
    static List<FailedRead> in(Operations all) {
        List<FailedRead> failed = new ArrayList<>();
        for (int op = 0; op < all.size(); op++) {
            String function = all.functionTable().get(all.functions()[op]);
            if (!all.ok()[op] && (READS.contains(function) || readsQueue(function))) {
                Operation call = all.operation(op);
                if (hasKey(call) || !(call.argument() instanceof Collection || call.argument() instanceof Map)) {
                    failed.add(new FailedRead(call, errorOf(call)));
                }
            }
        }
        return failed;
    }

    private static boolean hasKey(Operation call) {
        return call.argument() instanceof List<?> pair && pair.size() == 2 && pair.get(1) == null;
    }

    static @Nullable Object result(Operation call) {
        return (hasKey(call) ? call.withoutKey() : call).result();
    }

    /** Returns the history in which a dequeue of a value such as {@code []} found nothing, unless a client enqueued that value. */
    static History withEmptyResults(History history) {
        if (Collections.disjoint(UncheckedResultCaveats.PUTS, Functions.judged(history))) {
            return history;
        }
        Set<Object> empty = new HashSet<>(List.of(List.of(), Map.of(), "", false, "empty", Keyword.of("empty")));
        List<Operation> takes = new ArrayList<>();
        for (Operation call : history.operations()) {
            if (UncheckedResultCaveats.PUTS.contains(call.function())) {
                empty.remove(
                        call.argument() instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : call.argument());
            } else if (call.isOk() && readsQueue(call.function()) && empty.contains(result(call))) {
                takes.add(call);
            }
        }
        takes.removeIf(take -> !empty.contains(result(take)));
        takes.replaceAll(take -> new FailedRead(take, "").answered());
        return Replacements.in(history, takes);
    }

    private static boolean readsQueue(String function) {
        return TAKES.contains(function) || function.equals("peek");
    }

    /** Some of Jepsen's clients put the error into the value. */
    private static String errorOf(Operation call) {
        Object value = result(call);
        Object error = call.error() == null && !Objects.equals(value, call.argument()) ? value : call.error();
        if (error instanceof Keyword keyword) {
            return keyword.name();
        }
        return error == null ? "" : error instanceof String text ? text : Edn.print(error);
    }

    /** Returns the history in which the reads whose errors the user declared with {@code absent} found no value. */
    static History withDeclaredAnswers(History history) {
        Spelling spelling = history.origin().spelling();
        return spelling.isUsual()
                ? history
                : Replacements.in(
                        history,
                        in(history.columnsWithFailed()).stream()
                                .filter(read -> read.isOpenIn(history) && spelling.meansAbsent(read.error))
                                .map(FailedRead::answered)
                                .toList());
    }

    /** Whether the call returned, and the reader has not yet dealt with its error, as it has for gets in call records. */
    boolean isOpenIn(History history) {
        return history.origin().format() != Origin.Format.CALLS || (isOfQueue() && call.completedAt() >= 0);
    }

    private Operation answered() {
        return new Operation(
                call.process(),
                call.function(),
                call.argument(),
                hasKey(call) ? call.argument() : null,
                Outcome.OK,
                call.invokedRank(),
                call.completedRank(),
                call.invokedAt(),
                call.completedAt(),
                call.node(),
                null);
    }

    boolean isOfQueue() {
        return !READS.contains(call.function());
    }

    boolean saysEmpty() {
        return isOfQueue()
                && EMPTY.matcher(error).find()
                && !OTHER_SUBJECT.matcher(error).find()
                && !Spelling.isOutage(error);
    }

    /** The option that makes this error an answer, quoted for a shell. */
    String option() {
        if (error.matches("[-\\w]{1,60}")) {
            return "--field absent=" + error;
        }
        return error.matches("[-\\w :.]{1,60}") ? "--field 'absent=" + error + "'" : "--field absent=TEXT";
    }

    /** The function and its error, such as {@code dequeue failed with "empty"}. */
    @Override
    public String toString() {
        return call.function() + " failed with "
                + Edn.print(error.length() > 100 ? error.substring(0, 100) + "..." : error);
    }
}
