package dev.faultline.harness.measure.history;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.store.FaultFigures.Replies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * All operations of clients with a recorded time, in columns by invocation: every fault looks through those of its time, and a history
 * makes an object of each.
 */
public final class CallTable {
    /** Completion of a call that was open when the recording ended. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final Reply[] REPLIES = Reply.values();

    private final List<String> nodes = new ArrayList<>();
    private final long[] invokedAt;
    private final long[] completedAt;
    private final int[] node;
    private final byte[] reply;
    private final boolean[] mutates;

    /** By node, when the last mutation that it served was asked for. */
    private final Map<Integer, Long> lastServed = new HashMap<>();

    private Spans spans = new Spans(0, this::invokedAt, this::completedAt);
    private int size;
    private long lastMutation;

    private CallTable(int capacity) {
        invokedAt = new long[capacity];
        completedAt = new long[capacity];
        node = new int[capacity];
        reply = new byte[capacity];
        mutates = new boolean[capacity];
    }

    /**
     * @param reads functions that change nothing; where there is no other, all count as mutations
     * @param answers errors of failed operations that are answers
     */
    public static CallTable of(History history, Set<String> reads, Set<String> answers) {
        List<Operation> operations = history.operations();
        boolean readsOnly = operations.stream().allMatch(o -> reads.contains(o.function()));
        CallTable table = new CallTable(operations.size());
        for (Operation operation : operations) {
            if (operation.invokedAt() >= 0) {
                table.add(operation, readsOnly || !reads.contains(operation.function()), answers);
            }
        }
        table.spans = new Spans(table.size, table::invokedAt, table::completedAt);
        return table;
    }

    private void add(Operation operation, boolean mutation, Set<String> answers) {
        invokedAt[size] = operation.invokedAt();
        completedAt[size] = operation.completedAt() < 0 ? NEVER : operation.completedAt();
        node[size] = number(operation.node() == null ? "" : operation.node());
        reply[size] = (byte) Reply.to(operation, answers).ordinal();
        mutates[size] = mutation;
        lastMutation = mutation
                ? Math.max(lastMutation, Math.max(operation.invokedAt(), operation.completedAt()))
                : lastMutation;
        if (mutation && reply(size).serves()) {
            lastServed.merge(node[size], invokedAt[size], Math::max);
        }
        size++;
    }

    private int number(String name) {
        int known = nodes.indexOf(name);
        if (known >= 0) {
            return known;
        }
        nodes.add(name);
        return nodes.size() - 1;
    }

    public int size() {
        return size;
    }

    /** In their order: all calls that touch the time, both ends included, and a few beside them. */
    public IntStream around(long from, long to) {
        return IntStream.range(spans.from(from), spans.to(to));
    }

    /** All calls before this one were over before that moment. */
    int from(long nanos) {
        return spans.from(nanos);
    }

    /** Whether the node ever served a mutation that was asked for at that moment or later. */
    boolean servedMutationSince(int number, long nanos) {
        Long last = lastServed.get(number);
        return last != null && last >= nanos;
    }

    public long invokedAt(int call) {
        return invokedAt[call];
    }

    public long completedAt(int call) {
        return completedAt[call];
    }

    public int node(int call) {
        return node[call];
    }

    public Reply reply(int call) {
        return REPLIES[reply[call]];
    }

    public boolean mutates(int call) {
        return mutates[call];
    }

    public boolean acknowledges(int call) {
        return mutates[call] && reply(call) == Reply.OK;
    }

    /** When the last mutation ended: after that only final reads come, and silence means nothing. */
    public long lastMutation() {
        return lastMutation;
    }

    /** By number, whether it is one of these; an operation of which no node is known may be any's. */
    public boolean[] among(Collection<String> wanted) {
        boolean[] among = new boolean[nodes.size()];
        for (int i = 0; i < among.length; i++) {
            among[i] = nodes.get(i).isEmpty() || wanted.contains(nodes.get(i));
        }
        return among;
    }

    /** Every node that was asked anything. */
    public List<String> nodes() {
        return List.copyOf(nodes);
    }

    public Replies count(IntPredicate calls) {
        return count(IntStream.range(0, size).filter(calls));
    }

    public Replies count(IntStream calls) {
        long[] counts = new long[REPLIES.length];
        calls.forEach(call -> counts[reply[call]]++);
        return new Replies(
                counts[Reply.OK.ordinal()],
                counts[Reply.ANSWERED.ordinal()],
                counts[Reply.REFUSED.ordinal()],
                counts[Reply.UNKNOWN.ordinal()]);
    }
}
