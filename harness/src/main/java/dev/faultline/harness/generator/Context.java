package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.time.Dice;
import dev.faultline.harness.time.Seed;

/**
 * The immutable state that a generator sees: the time, its threads and which are free, their processes, and a seeded
 * random number generator. The interpreter holds the current context.
 *
 * <p>Random numbers depend on the seed, the position in the tree of generators ({@link #branch}) and the number of
 * operations emitted there ({@link #dice}), never on how often a generator was polled. So a run on real time, which
 * polls at different moments, makes the same choices as one on virtual time.
 */
public final class Context {
    /** The thread on which faults are injected, and its only process. */
    public static final int FAULTS = -1;

    private final long now;
    private final Threads all;
    private final Threads free;
    private final int clients;

    /** Indexed by thread + 1, and copied on write. */
    private final long[] processes;

    /** The value of a {@link Seed}, unwrapped to save an allocation in each of an operation's 30 or so contexts. */
    private final long seed;

    private final ScopeState memory;
    private final GeneratorLogWriter log;

    private Context(
            long now,
            Threads all,
            Threads free,
            int clients,
            long[] processes,
            long seed,
            ScopeState memory,
            GeneratorLogWriter log) {
        this.now = now;
        this.all = all;
        this.free = free;
        this.clients = clients;
        this.processes = processes;
        this.seed = seed;
        this.memory = memory;
        this.log = log;
    }

    /**
     * Returns the context at time 0, in which all threads are free and thread {@code t} runs process {@code t}.
     *
     * @param clients the number of client threads, 0 or more, not counting the fault thread
     */
    public static Context start(int clients, Seed seed) {
        if (clients < 0) {
            throw new IllegalArgumentException("clients must be 0 or more, not " + clients);
        }
        Threads all = Threads.clients(clients).with(FAULTS);
        long[] processes = new long[clients + 1];
        for (int i = 0; i <= clients; i++) {
            processes[i] = i - 1L;
        }
        return new Context(0, all, all, clients, processes, seed.value(), ScopeState.EMPTY, new GeneratorLogWriter());
    }

    /** Nanoseconds on the run's clock. */
    public long now() {
        return now;
    }

    /** The threads that the generator may use, whether busy or free. */
    public Threads all() {
        return all;
    }

    /** The threads in {@link #all} that have no operation in progress. */
    public Threads free() {
        return free;
    }

    /** The logical process that {@code thread} currently runs. */
    public long process(int thread) {
        return processes[thread + 1];
    }

    /**
     * Returns the random number generator for the generator's operation number {@code count}. Calls with the same count
     * give the same sequence.
     */
    public Dice dice(long count) {
        return new Seed(seed).fork(-1 - count).dice();
    }

    /**
     * Returns this context with independent random numbers, for child {@code index} (0 or more) of a generator that has
     * several children or uses random numbers itself.
     */
    public Context branch(long index) {
        return new Context(
                now, all, free, clients, processes, new Seed(seed).fork(index).value(), memory, log);
    }

    /** Returns this context restricted to {@code threads}. */
    public Context on(Threads threads) {
        return new Context(now, all.and(threads), free.and(threads), clients, processes, seed, memory, log);
    }

    /** Returns this context with every thread outside {@code threads} marked as busy. */
    public Context withFreeAmong(Threads threads) {
        return new Context(now, all, free.and(threads), clients, processes, seed, memory, log);
    }

    /** Returns this context restricted to the client threads. */
    public Context onClients() {
        return all.contains(FAULTS)
                ? new Context(now, all.without(FAULTS), free.without(FAULTS), clients, processes, seed, memory, log)
                : this;
    }

    /** Returns this context at another time. */
    public Context at(long nanos) {
        return new Context(nanos, all, free, clients, processes, seed, memory, log);
    }

    /** Returns the context after an invocation, in which its thread is busy. */
    public Context invoked(Invocation invocation) {
        return new Context(
                now, all, free.without(invocation.thread()), clients, processes, seed, memory.invoked(), log);
    }

    /**
     * Returns the context after a completion. The thread is free again, and runs a new process if the outcome is
     * unknown. As in Jepsen, the new process number is the old one plus the number of clients. The fault process is
     * never replaced.
     */
    public Context completed(Invocation invocation, Completion completion) {
        int thread = invocation.thread();
        long[] carried = processes;
        if (completion.outcome() == Outcome.INFO && thread != FAULTS) {
            carried = processes.clone();
            carried[thread + 1] += clients;
        }
        return new Context(
                now, all, free.with(thread), clients, carried, seed, memory.completed(invocation, completion), log);
    }

    Context remembering(ScopeState scope) {
        return new Context(now, all, free, clients, processes, seed, scope, log);
    }

    /** Logs a line once for this position in the tree, however often the generator is polled. */
    void logOnce(String line) {
        log.logOnce(new Seed(seed), now, line);
    }

    ScopeState memory() {
        return memory;
    }
}
