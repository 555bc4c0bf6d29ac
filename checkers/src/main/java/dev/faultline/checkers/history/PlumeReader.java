package dev.faultline.checkers.history;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the text format of Plume, PolySI and AWDIT: one step of a transaction a line, {@code r(key,value,session,transaction)} or
 * {@code w(...)}. The transaction -1 stands for all that were aborted, and every key begins at 0, which is read as nil.
 *
 * <p>The format has no times, but a history has an order of events. The first transactions of all sessions therefore overlap, then
 * the second ones, and so on. Only the order within a session means anything, so real-time levels must not be checked.
 */
record PlumeReader(ByteSource source) {
    private static final Keyword READ = Keyword.of("r");
    private static final Keyword WRITE = Keyword.of("w");
    private static final long ABORTED = -1;

    private record Step(boolean writes, long key, long value) {}

    private record Transaction(long session, boolean isAborted, List<Step> steps) {}

    /** Whether the text begins with such a step. Nothing is consumed. */
    static boolean is(ByteSource source) {
        int at = source.at;
        while (at < source.limit && Character.isWhitespace(source.buffer[at])) {
            at++;
        }
        return at + 1 < source.limit
                && (source.buffer[at] == 'r' || source.buffer[at] == 'w')
                && source.buffer[at + 1] == '(';
    }

    /**
     * Adds all transactions to the builder.
     *
     * @throws HistoryFormatException if a line is not a step
     */
    static void read(ByteSource source, HistoryBuilder builder) throws IOException {
        List<Transaction> transactions = new PlumeReader(source).transactions();
        // A transaction that only writes zeros spells out the initial state. Any other write of 0 makes it a value of
        // that key.
        transactions.removeIf(each -> each.steps.stream().allMatch(step -> step.writes && step.value == 0));
        LongOpenHashSet zeroIsValue = new LongOpenHashSet();
        for (Transaction transaction : transactions) {
            for (Step step : transaction.steps) {
                if (step.writes && step.value == 0 && !transaction.isAborted) {
                    zeroIsValue.add(step.key);
                }
            }
        }
        Map<Long, Integer> lengths = new HashMap<>();
        List<List<Transaction>> rounds = new ArrayList<>();
        for (Transaction transaction : transactions) {
            int round = lengths.merge(transaction.session, 1, Integer::sum) - 1;
            if (round == rounds.size()) {
                rounds.add(new ArrayList<>());
            }
            rounds.get(round).add(transaction);
        }
        for (List<Transaction> round : rounds) {
            for (Transaction each : round) {
                builder.add(Event.invoke(each.session, "txn", value(each, false, zeroIsValue)));
            }
            for (Transaction each : round) {
                EventType type = each.isAborted ? EventType.FAIL : EventType.OK;
                builder.add(Event.of(type, ProcessId.client(each.session), "txn", value(each, true, zeroIsValue)));
            }
        }
    }

    private static List<?> value(Transaction transaction, boolean isAnswered, LongOpenHashSet zeroIsValue) {
        List<Object> steps = new ArrayList<>(transaction.steps.size());
        for (Step step : transaction.steps) {
            boolean hasValue = step.writes || (isAnswered && (step.value != 0 || zeroIsValue.contains(step.key)));
            steps.add(Arrays.asList(step.writes ? WRITE : READ, step.key, hasValue ? step.value : null));
        }
        return steps;
    }

    private List<Transaction> transactions() throws IOException {
        Map<Object, Transaction> transactions = new LinkedHashMap<>();
        while (skipBlank() != ByteSource.END) {
            boolean writes = source.peek() == 'w';
            expect(writes ? 'w' : 'r');
            Step step = new Step(writes, number('('), number(','));
            long session = number(',');
            long number = number(',');
            expect(')');
            if (number != ABORTED || writes) {
                Object name = number == ABORTED ? new Object() : List.of(session, number);
                transactions
                        .computeIfAbsent(name, any -> new Transaction(session, number == ABORTED, new ArrayList<>()))
                        .steps
                        .add(step);
            }
        }
        return new ArrayList<>(transactions.values());
    }

    private long number(char before) throws IOException {
        expect(before);
        StringBuilder digits = new StringBuilder();
        for (int c = skipBlank(); (c == '-' || (c >= '0' && c <= '9')) && digits.length() <= 20; c = source.peek()) {
            digits.append((char) source.next());
        }
        try {
            return Long.parseLong(digits.toString());
        } catch (NumberFormatException e) {
            throw noStep();
        }
    }

    private void expect(char wanted) throws IOException {
        if (skipBlank() != wanted) {
            throw noStep();
        }
        source.next();
    }

    private int skipBlank() throws IOException {
        while (Character.isWhitespace(source.peek())) {
            source.next();
        }
        return source.peek();
    }

    private HistoryFormatException noStep() {
        return source.expected(
                "r(key,value,session,transaction) or w(...) with four whole numbers, as in Plume's format");
    }
}
