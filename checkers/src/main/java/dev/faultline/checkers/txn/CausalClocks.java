package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.PROCESS;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayFIFOQueue;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A nearly linear over-approximation of {@link CausalVisibilityOrder}. It also assumes that each client observes its own earlier
 * transactions, which few stores violate. A causal past is then a vector clock. Among a client's writes to a register,
 * only the last one in that past can add an edge, and only if it is not already known to precede the write that was
 * read (Moldrup and Pavlogiannis 2025, AWDIT). If the resulting graph is acyclic, causal visibility holds. Otherwise,
 * only transactions on its cycles can be on a cycle without the client order.
 */
final class CausalClocks {
    private static final int NONE = -1;

    /** A linear scan from the cached position switches to binary search after this many steps. */
    private static final int STEPS_MAX = 8;

    /** The offsets within a run's entry in {@link #gaps}. Offset 0 holds the client. */
    private static final int KNOWN = 1;

    private static final int UNSEEN = 2;
    private static final int PLACE = 3;
    private static final int GAP = 4;

    private final RegisterReadsFrom registers;
    private final Transactions transactions;

    /** For each transaction: its client, its sequence number within that client, and its predecessor. */
    private final int[] clients;

    private final int[] numbers;
    private final int[] before;
    private int clientCount;

    /** The writing transactions, sorted by register and then by client. */
    private int[] writers = {};

    /** The sequence number of each of those transactions. */
    private int[] writerNumbers = {};

    /**
     * A <em>run</em> is one client's writes to one register. This array has each register's first run, and {@code runs}
     * has each run's first index in {@link #writers}.
     */
    private final int[] firstRuns;

    private final IntArrayList runs = new IntArrayList();

    /**
     * A contiguous cache for lookups in runs, most of which find nothing. Each entry has the run's client, the sequence
     * numbers of two consecutive writers between which a recent reader's past ended, and the index of the first. A read
     * adds no edge if the first already precedes its source and the second is not in its past.
     */
    private int[] gaps = {};

    private CausalClocks(RegisterReadsFrom registers) {
        this.registers = registers;
        this.transactions = registers.transactions;
        this.clients = new int[transactions.size()];
        this.numbers = new int[transactions.size()];
        this.before = new int[transactions.size()];
        this.firstRuns = new int[transactions.keys() + 1];
    }

    /**
     * Returns the graph of ordering constraints, or null if there are too many clients or a client read from its own
     * future.
     *
     * @param cellsMax the maximum total size of the vector clocks
     */
    static @Nullable DependencyGraph of(RegisterReadsFrom registers, long cellsMax) {
        CausalClocks causes = new CausalClocks(registers);
        causes.findClients();
        if ((long) causes.clientCount * registers.transactions.size() > cellsMax) {
            return null;
        }
        DependencyGraph known = causes.known().freeze();
        int[] sorted = known.sorted(-1);
        if (sorted.length < known.nodes()) {
            return null;
        }
        causes.findRuns();
        return causes.infer(sorted).freeze();
    }

    /** Maps processes to clients. After a crash, the next new process is assumed to continue the same client. */
    private void findClients() {
        int[] clientOf = {};
        Int2IntOpenHashMap lastOf = new Int2IntOpenHashMap();
        for (int transaction = 0; transaction < clients.length; transaction++) {
            lastOf.put(transactions.process(transaction), transaction);
        }
        IntArrayFIFOQueue free = new IntArrayFIFOQueue();
        IntArrayList last = new IntArrayList();
        IntArrayList counts = new IntArrayList();
        for (int transaction = 0; transaction < clients.length; transaction++) {
            int process = transactions.process(transaction);
            if (process >= clientOf.length) {
                int known = clientOf.length;
                clientOf = Arrays.copyOf(clientOf, Math.max(process + 1, 2 * known));
                Arrays.fill(clientOf, known, clientOf.length, NONE);
            }
            if (clientOf[process] == NONE) {
                clientOf[process] = free.isEmpty() ? counts.size() : free.dequeueInt();
                if (clientOf[process] == counts.size()) {
                    counts.add(0);
                    last.add(NONE);
                }
            }
            int client = clientOf[process];
            if (transactions.outcome(transaction) == Outcome.INFO && lastOf.get(process) == transaction) {
                free.enqueue(client);
            }
            clients[transaction] = client;
            numbers[transaction] = counts.getInt(client);
            before[transaction] = last.getInt(client);
            if (registers.happened(transaction)) {
                counts.set(client, numbers[transaction] + 1);
                last.set(client, transaction);
            }
        }
        clientCount = counts.size();
    }

    private DependencyGraph known() {
        DependencyGraph graph = new DependencyGraph(transactions.size());
        for (int transaction = 0; transaction < transactions.size(); transaction++) {
            if (registers.happened(transaction) && before[transaction] != NONE) {
                graph.add(before[transaction], transaction, PROCESS, ListDependencies.NONE);
            }
            for (int read = registers.firstReads[transaction]; read < registers.firstReads[transaction + 1]; read++) {
                int writer = registers.writers[registers.reads[read]];
                if (writer != RegisterReadsFrom.NONE) {
                    graph.add(writer, transaction, WR, registers.readSteps[read]);
                }
            }
        }
        return graph;
    }

    /** Sorts the writers by register, client and sequence number, with two counting sorts. */
    private void findRuns() {
        int[] byClient = new int[clientCount + 1];
        for (int client : clients) {
            byClient[client + 1]++;
        }
        for (int client = 0; client < clientCount; client++) {
            byClient[client + 1] += byClient[client];
        }
        int[] sorted = new int[clients.length];
        for (int transaction = 0; transaction < clients.length; transaction++) {
            sorted[byClient[clients[transaction]]++] = transaction;
        }
        int[] next = new int[firstRuns.length + 1];
        int written = registers.firstVersions[clients.length];
        for (int version = 0; version < written; version++) {
            next[registers.keys[version] + 1] += registers.happened(registers.writers[version]) ? 1 : 0;
        }
        for (int key = 0; key < firstRuns.length; key++) {
            next[key + 1] += next[key];
        }
        int[] begins = next.clone();
        writers = new int[next[firstRuns.length]];
        for (int transaction : sorted) {
            for (int version = registers.firstVersions[transaction];
                    registers.happened(transaction) && version < registers.firstVersions[transaction + 1];
                    version++) {
                writers[next[registers.keys[version]]++] = transaction;
            }
        }
        for (int key = 0; key < transactions.keys(); key++) {
            firstRuns[key] = runs.size();
            for (int i = begins[key]; i < begins[key + 1]; i++) {
                if (i == begins[key] || clients[writers[i]] != clients[writers[i - 1]]) {
                    runs.add(i);
                }
            }
        }
        firstRuns[transactions.keys()] = runs.size();
        runs.add(writers.length);
        writerNumbers = Arrays.stream(writers).map(writer -> numbers[writer]).toArray();
        gaps = new int[GAP * (runs.size() - 1)];
        for (int run = 0; run < runs.size() - 1; run++) {
            int first = runs.getInt(run);
            gaps[GAP * run] = clients[writers[first]];
            note(run, first - 1);
        }
    }

    private void note(int run, int place) {
        int gap = GAP * run;
        gaps[gap + KNOWN] = place < runs.getInt(run) ? NONE : writerNumbers[place];
        gaps[gap + UNSEEN] = place + 1 < runs.getInt(run + 1) ? writerNumbers[place + 1] : Integer.MAX_VALUE;
        gaps[gap + PLACE] = place;
    }

    private DependencyGraph infer(int[] sorted) {
        DependencyGraph graph = known();
        int[] clocks = new int[clients.length * clientCount];
        for (int reader : sorted) {
            int clock = reader * clientCount;
            if (!registers.happened(reader)) {
                continue;
            }
            see(clocks, clock, before[reader]);
            int first = registers.firstReads[reader];
            int next = registers.firstReads[reader + 1];
            for (int read = first; read < next; read++) {
                see(clocks, clock, registers.writers[registers.reads[read]]);
            }
            for (int read = first; read < next; read++) {
                compare(graph, clocks, reader, read);
            }
            clocks[clock + clients[reader]] = numbers[reader] + 1;
        }
        return graph;
    }

    private void see(int[] clocks, int clock, int seen) {
        if (seen == NONE) {
            return;
        }
        int other = seen * clientCount;
        for (int client = 0; client < clientCount; client++) {
            clocks[clock + client] = Math.max(clocks[clock + client], clocks[other + client]);
        }
    }

    /** Orders the register's writers in the reader's causal past before the writer that it read from. */
    private void compare(DependencyGraph graph, int[] clocks, int reader, int read) {
        int version = registers.reads[read];
        int shown = registers.writers[version];
        int key = registers.keys[version];
        int past = reader * clientCount;
        int shownPast = shown == NONE ? NONE : shown * clientCount;
        int end = GAP * firstRuns[key + 1];
        for (int gap = GAP * firstRuns[key]; gap < end; gap += GAP) {
            int client = gaps[gap];
            int seen = clocks[past + client];
            int known = shown == NONE ? 0 : clocks[shownPast + client];
            if (seen <= known || (gaps[gap + KNOWN] < known && seen <= gaps[gap + UNSEEN])) {
                continue;
            }
            int run = gap / GAP;
            int last = last(run, seen);
            if (last < runs.getInt(run) || writerNumbers[last] < known) {
                continue;
            }
            if (shown == NONE) {
                graph.add(reader, writers[runs.getInt(run)], WW, registers.readSteps[read]);
            } else {
                graph.add(writers[last], shown, WW, registers.readSteps[read]);
            }
        }
    }

    /** Returns the index of the run's last writer numbered below the limit, or the index just before the run. */
    private int last(int run, int limit) {
        int first = runs.getInt(run);
        int end = runs.getInt(run + 1);
        int at = gaps[GAP * run + PLACE];
        int steps = 0;
        while (steps < STEPS_MAX && at >= first && writerNumbers[at] >= limit) {
            at--;
            steps++;
        }
        while (steps < STEPS_MAX && at + 1 < end && writerNumbers[at + 1] < limit) {
            at++;
            steps++;
        }
        if (steps == STEPS_MAX) {
            at = search(first - 1, end - 1, limit);
        }
        note(run, at);
        return at;
    }

    private int search(int first, int last, int limit) {
        int low = first;
        int high = last;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (writerNumbers[middle] < limit) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
