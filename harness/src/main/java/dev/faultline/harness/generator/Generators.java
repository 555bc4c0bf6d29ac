package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Operation;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Factories and combinators for generators, meant for static import. Times are on the run's clock, and random choices
 * come from the run's seed.
 */
public final class Generators {
    /** Keeps sums of nanoseconds well below overflow. */
    private static final Duration LONGEST = Duration.ofDays(10_000);

    private Generators() {}

    /**
     * Repeats one operation forever.
     *
     * <pre>{@code
     * Operation read = new Operation("read", null);
     * repeat(read).limit(3)
     * // read, read, read
     * }</pre>
     */
    public static Generator repeat(Operation operation) {
        return repeat(turn -> operation);
    }

    /**
     * Endless operations from a function. The function must be pure and take randomness only from {@link Turn#dice},
     * because it is also called for operations that are never invoked.
     *
     * <pre>{@code
     * repeat(turn -> new Operation("write", turn.ordinal()))
     * repeat(turn -> new Operation("transfer", turn.dice().below(100)))
     * repeat(turn -> new Operation("add", "from process " + turn.process()))
     * }</pre>
     */
    public static Generator repeat(Function<Turn, Operation> function) {
        return new Repeat(function, 0);
    }

    /**
     * One operation.
     *
     * <pre>{@code
     * Operation cut = new Operation("cut", "n1");
     * onFaults(then(sleep(ofSeconds(5)), once(cut)))
     * // 5 s later: cut n1
     * }</pre>
     */
    public static Generator once(Operation operation) {
        return limit(1, repeat(operation));
    }

    /**
     * One operation from a function.
     *
     * <pre>{@code
     * Function<Turn, Operation> drain = turn -> new Operation("drain", turn.index());
     * eachThread(once(drain))
     * // each thread drains once
     * }</pre>
     */
    public static Generator once(Function<Turn, Operation> function) {
        return limit(1, repeat(function));
    }

    /**
     * Chooses one of these generators for each operation, with equal probability.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * Generator writes = repeat(turn -> new Operation("write", turn.ordinal()));
     * mix(reads, reads, writes) // two reads for a write
     * }</pre>
     */
    public static Generator mix(Generator... generators) {
        return mix(List.of(generators));
    }

    /** Like {@link #mix(Generator...)}, for a list. */
    public static Generator mix(List<Generator> generators) {
        return Mix.of(
                generators.stream().map(generator -> new Weighted(1, generator)).toList());
    }

    /**
     * Chooses one of these generators for each operation, by weight.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * Generator writes = repeat(turn -> new Operation("write", turn.ordinal()));
     * mix(weighted(9, reads), weighted(1, writes)) // nine reads for a write
     * }</pre>
     */
    public static Generator mix(Weighted first, Weighted... others) {
        return Mix.of(Stream.concat(Stream.of(first), Stream.of(others)).toList());
    }

    /**
     * Alternates between two generators, and ends when the one whose turn it is has ended.
     *
     * <pre>{@code
     * Generator write = repeat(turn -> new Operation("write", turn.ordinal()));
     * Generator read = repeat(new Operation("read", null));
     * flipFlop(write, read).limit(5) // write, read, write, read, write
     * }</pre>
     */
    public static Generator flipFlop(Generator first, Generator other) {
        return new FlipFlop(first, other, false);
    }

    /**
     * Repeats the generator's next operation {@code operations} times, like Jepsen's {@code repeat}. Only completions
     * advance the generator; invocations do not.
     *
     * <pre>{@code
     * Generator write = once(turn -> new Operation("write", turn.ordinal()));
     * Generator read = once(new Operation("read", null));
     * repeat(3, then(write, read)) // write 0, write 1, write 2
     * }</pre>
     *
     * @throws IllegalArgumentException when {@code operations} is negative
     */
    public static Generator repeat(long operations, Generator generator) {
        return new RepeatSameOperation(operations, 0, generator);
    }

    /**
     * Emits the generator's operations until one succeeds. With several threads, others may still be in progress then.
     *
     * <pre>{@code
     * Generator create = repeat(new Operation("create", "table"));
     * Generator inserts = repeat(turn -> new Operation("insert", turn.ordinal()));
     * then(untilOk(create.limit(10)), inserts)
     * }</pre>
     */
    public static Generator untilOk(Generator generator) {
        return untilOk(value -> true, generator);
    }

    /**
     * Emits the generator's operations until one succeeds with a value that matches.
     *
     * <pre>{@code
     * Generator dequeues = repeat(new Operation("dequeue", null));
     * eachThread(untilOk(Objects::isNull, dequeues.limit(1000)))
     * // every thread dequeues until it has found the queue empty
     * }</pre>
     */
    public static Generator untilOk(Predicate<@Nullable Object> value, Generator generator) {
        return new UntilOk(value, Threads.of(), false, generator);
    }

    /**
     * Emits at most this many of the generator's operations.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * limit(2, reads)
     * // read, read
     * }</pre>
     *
     * @throws IllegalArgumentException when {@code operations} is negative
     */
    public static Generator limit(long operations, Generator generator) {
        return new Limit(operations, generator);
    }

    /**
     * Spaces operations at random intervals between 0 and twice the mean, like many independent users. A rate of
     * {@code r} operations a second over all threads is a mean of {@code 1/r} s.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * stagger(ofMillis(5), reads)
     * // 200 reads a second
     * }</pre>
     *
     * @throws IllegalArgumentException when {@code mean} is negative
     */
    public static Generator stagger(Duration mean, Generator generator) {
        return new Paced(nanos("mean", mean), 0, true, 0, 0, generator);
    }

    /**
     * Spaces operations at a fixed interval, and emits the first at once.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * delay(ofSeconds(1), reads).timeLimit(ofSeconds(3))
     * // read at 0, 1 and 2 s
     * }</pre>
     *
     * @throws IllegalArgumentException when {@code interval} is negative
     */
    public static Generator delay(Duration interval, Generator generator) {
        return new Paced(nanos("interval", interval), 0, false, 0, 0, generator);
    }

    /**
     * Ends the generator once {@code limit} has passed since its first use. Operations in progress continue.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * timeLimit(ofSeconds(60), stagger(ofMillis(5), reads))
     * // a minute's load
     * }</pre>
     *
     * @throws IllegalArgumentException when {@code limit} is negative
     */
    public static Generator timeLimit(Duration limit, Generator generator) {
        return new TimeLimit(nanos("limit", limit), TimeLimit.UNSTARTED, generator);
    }

    /**
     * Emits nothing, and ends once {@code duration} has passed since its first use.
     *
     * <pre>{@code
     * Generator cut = once(new Operation("cut", "n1"));
     * Generator heal = once(new Operation("heal", "n1"));
     * cycle(then(sleep(ofSeconds(5)), cut, sleep(ofSeconds(10)), heal))
     * }</pre>
     *
     * @throws IllegalArgumentException when {@code duration} is negative
     */
    public static Generator sleep(Duration duration) {
        return new Sleep(nanos("duration", duration), Sleep.UNSTARTED);
    }

    /**
     * Restarts the generator with new random numbers whenever it ends. The cycle ends after a round with neither an
     * operation nor a wait.
     *
     * <pre>{@code
     * Generator write = once(turn -> new Operation("write", turn.ordinal()));
     * Generator read = once(new Operation("read", null));
     * cycle(then(write, read)) // write, read, write, read ...
     * }</pre>
     */
    public static Generator cycle(Generator generator) {
        return new Cycle(generator, 0, generator);
    }

    /**
     * Runs generators in sequence. Each begins as soon as the previous one has ended, even if that one's operations are
     * still in progress.
     *
     * <pre>{@code
     * Generator writes = limit(10, repeat(turn -> new Operation("write", turn.ordinal())));
     * Generator read = once(new Operation("read", null));
     * then(writes, read) // the read may overlap with the last writes
     * }</pre>
     */
    public static Generator then(Generator... generators) {
        return Sequence.of(List.of(generators));
    }

    /**
     * Runs generators in sequence. Each begins once all earlier operations have completed.
     *
     * <pre>{@code
     * Generator load = onClients(timeLimit(ofSeconds(60), operations));
     * Generator heal = onFaults(once(new Operation("heal", null)));
     * phases(load, heal, onClients(eachThread(finalReads)))
     * }</pre>
     */
    public static Generator phases(Generator... generators) {
        return Sequence.of(Stream.of(generators).map(Generators::synchronize).toList());
    }

    /**
     * Starts the generator once no operation is in progress on any thread that it may use.
     *
     * <pre>{@code
     * Generator write = eachThread(once(new Operation("write", 1)));
     * Generator read = once(new Operation("read", null));
     * then(write, synchronize(read)) // the read begins after the last write's end
     * }</pre>
     */
    public static Generator synchronize(Generator generator) {
        return new Synchronize(generator);
    }

    /**
     * Runs generators concurrently until all have ended. They should use different threads.
     *
     * <pre>{@code
     * Generator load = onClients(timeLimit(ofSeconds(60), operations));
     * Generator chaos = onFaults(timeLimit(ofSeconds(60), faults));
     * together(load, chaos)
     * }</pre>
     */
    public static Generator together(Generator... generators) {
        return new Concurrent(new ConcurrentBranches(List.of(generators)), 0);
    }

    /**
     * Runs two generators concurrently until the leading one ends. They should use different threads.
     *
     * <pre>{@code
     * Generator load = onClients(operations);
     * Generator chaos = onFaults(faults);
     * accompanied(chaos, load) // load for as long as there are faults to come
     * }</pre>
     */
    public static Generator accompanied(Generator leading, Generator other) {
        return new WithBackground(leading, other);
    }

    /**
     * Takes each operation from whichever generator is ready first, and chooses at random among those that are ready at
     * the same time. The generators share all threads, and their waits count from the first use of this one. It ends
     * when all have ended.
     *
     * <pre>{@code
     * Generator load = repeat(new Operation("read", null)).delay(ofMillis(5));
     * Generator sweep = cycle(then(sleep(ofSeconds(10)), once(new Operation("compact", null))));
     * any(load, sweep)
     * }</pre>
     */
    public static Generator any(Generator... generators) {
        return new Any(new ConcurrentBranches(List.of(generators)), 0);
    }

    /**
     * Gives each thread its own copy of the generator.
     *
     * <pre>{@code
     * Generator read = once(new Operation("read", null));
     * onClients(eachThread(read))
     * // every client reads once
     * }</pre>
     */
    public static Generator eachThread(Generator generator) {
        return SplitThreads.eachThread(generator);
    }

    /**
     * Restricts the generator to the client threads.
     *
     * <pre>{@code
     * Generator load = onClients(operations);
     * Generator chaos = onFaults(faults);
     * together(load, chaos)
     * }</pre>
     */
    public static Generator onClients(Generator generator) {
        return new OnThreads(Context::onClients, generator);
    }

    /**
     * Restricts the generator to the fault thread.
     *
     * <pre>{@code
     * Generator cut = once(new Operation("cut", "n1"));
     * Generator heal = once(new Operation("heal", "n1"));
     * onFaults(then(cut, sleep(ofSeconds(10)), heal))
     * }</pre>
     */
    public static Generator onFaults(Generator generator) {
        Threads faults = Threads.of(Context.FAULTS);
        return new OnThreads(context -> context.on(faults), generator);
    }

    /**
     * Gives the first {@code threads} client threads to one generator, and the rest to another. Within
     * {@link #concurrentKeys}, it divides the threads of each group.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * Generator all = mix(reads, writes, compareAndSets);
     * reserve(5, all, reads) // from the sixth on, threads only read
     * }</pre>
     *
     * @throws IllegalArgumentException if {@code threads} is negative, or, at the first use, exceeds the number of
     *     threads
     */
    public static Generator reserve(int threads, Generator first, Generator others) {
        if (threads < 0) {
            throw new IllegalArgumentException("reserve must be 0 threads or more, not " + threads);
        }
        return SplitThreads.roles("reserve", List.of(new Role(threads, first), Role.others(others)));
    }

    /**
     * Assigns the client threads to roles in order. Within {@link #concurrentKeys}, it divides the threads of each
     * group. Thread t connects to node t mod N, so a role with N threads has one on each node.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * Generator writes = repeat(turn -> new Operation("write", turn.ordinal()));
     * roles(role(5, writes), role(5, mix(reads, writes)), others(reads))
     * }</pre>
     *
     * @throws IllegalArgumentException if the role that takes all remaining threads is not the last, or, at the first
     *     use, if there are too few threads
     */
    public static Generator roles(Role... roles) {
        for (int i = 0; i < roles.length - 1; i++) {
            if (roles[i].takesOthers()) {
                throw new IllegalArgumentException(
                        "others must be the last of " + roles.length + " roles, not number " + (i + 1));
            }
        }
        return SplitThreads.roles("roles", List.of(roles));
    }

    /**
     * Writes a line to the run's log, with the time on the run's clock, and emits no operation. If it is repeated, it
     * writes the line once for each round and thread.
     *
     * <pre>{@code
     * Generator writes = repeat(turn -> new Operation("write", turn.ordinal())).limit(100);
     * Generator reads = repeat(new Operation("read", null));
     * then(log("filling"), writes, log("reading"), reads)
     * }</pre>
     */
    public static Generator log(String line) {
        return new LogMessage(line);
    }

    /**
     * Logs each of the generator's operations under this name when it completes. An operation that completes after the
     * next generator has begun is not logged.
     *
     * <pre>{@code
     * Generator writes = repeat(turn -> new Operation("write", turn.ordinal()));
     * trace("w", writes)
     * // logs: at 0.013 s: w: process 2 write 7 from 0.012 s: ok 7
     * }</pre>
     */
    public static Generator trace(String name, Generator generator) {
        return new Trace(name, Threads.of(), generator);
    }

    /**
     * Runs a generator for each of many independent keys. The client threads form groups of {@code groupSize}. A group
     * works on one key until that key's generator ends, and then takes an unused key. Group {@code g} of {@code n}
     * takes the keys with the numbers {@code g}, {@code g + n}, {@code g + 2n} and so on. An operation's value becomes
     * the list {@code [key value]}. The generator of a key sees the values without the key, and the
     * {@link Turn#ordinal} and {@link Turn#lastOk} of that key.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * Generator writes = repeat(turn -> new Operation("write", turn.ordinal()));
     * concurrentKeys(10, n -> "r" + n, key -> reserve(5, mix(reads, writes), reads).limit(200))
     * }</pre>
     *
     * @param keyAt a pure function that returns a distinct key for each number from 0
     * @throws IllegalArgumentException if {@code groupSize} is not positive, or, at the first use, does not divide the
     *     number of client threads
     */
    public static <K> Generator concurrentKeys(
            int groupSize, LongFunction<? extends K> keyAt, Function<? super K, ? extends Generator> perKey) {
        return concurrentKeys(groupSize, new KeySource<K>(Long.MAX_VALUE, keyAt, perKey));
    }

    /**
     * Runs a generator for each of the given keys. A group of threads ends when it has finished its keys.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * List<String> keys = List.of("x", "y", "z");
     * concurrentKeys(2, keys, key -> reads.limit(10))
     * }</pre>
     *
     * @param keys distinct keys
     */
    public static <K> Generator concurrentKeys(
            int groupSize, List<? extends K> keys, Function<? super K, ? extends Generator> perKey) {
        List<K> copy = List.copyOf(keys);
        return concurrentKeys(groupSize, new KeySource<K>(copy.size(), n -> copy.get((int) n), perKey));
    }

    private static <K> Generator concurrentKeys(int groupSize, KeySource<K> source) {
        if (groupSize <= 0) {
            throw new IllegalArgumentException("groupSize must be 1 or more, not " + groupSize);
        }
        return SequentialKeys.inGroups(groupSize, source);
    }

    static long nanos(String name, Duration duration) {
        if (duration.isNegative() || duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(name + " must be 0 to " + LONGEST + ", not " + duration);
        }
        return duration.toNanos();
    }
}
