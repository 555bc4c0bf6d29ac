package dev.faultline.node.paxos;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.part.Port;
import dev.faultline.node.paxos.RegisterMessage.Accept;
import dev.faultline.node.paxos.RegisterMessage.Look;
import dev.faultline.node.paxos.RegisterMessage.Request;
import dev.faultline.node.paxos.RegisterMessage.Seen;
import dev.faultline.node.paxos.RegisterMessage.Vote;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in CASPaxos over a fixed set of acceptors: a proposer for each register that it changes, its quorum
 * reads, and its own acceptor. {@link CasPaxos} and {@link PaxosLog} are both built on it.
 */
final class CasPaxosNode implements SharedRegisters {
    private static final int STARTED = 1;
    private static final int ACCEPTOR = 2;
    private static final int JOINED = 3;
    private static final int RESTORED = 4;
    private static final long TICK_NANOS_MIN = 10_000_000;

    private final Port port;
    private final Env env;
    private final SortedSet<Integer> initialMembers;
    private Supplier<SortedSet<Integer>> members = Collections::emptySortedSet;
    private final long requestNanos;
    private final DurableSequence numbers;
    private final Acceptor acceptor = new Acceptor();
    private final Acceptors acceptors = new InitialAcceptors();
    private final TreeMap<String, Proposer> proposers = new TreeMap<>();
    private final TreeSet<String> busy = new TreeSet<>();
    private final TreeMap<Long, QuorumRead> readings = new TreeMap<>();
    private final TreeMap<String, BiConsumer<String, byte[]>> watchers = new TreeMap<>();

    /**
     * The requests queued for the local acceptor, and their senders. All that arrive during one sync share the next.
     */
    private List<Request> requests = new ArrayList<>();

    private List<Integer> askers = new ArrayList<>();
    private long lastReading;
    private boolean ticking;
    private boolean restored;
    private @Nullable AcceptorRecovery restoration;

    /**
     * Creates this node's part.
     *
     * @param initialMembers the acceptors; empty for a node that joins later and discovers them through {@link #meet}
     * @param requestNanos the request timeout, after which the outcome may be unknown
     */
    CasPaxosNode(Port port, SortedSet<Integer> initialMembers, long requestNanos, Set<Bug> bugs) {
        this.port = port;
        this.env = port.env();
        this.initialMembers = new TreeSet<>(initialMembers);
        this.requestNanos = requestNanos;
        numbers = new DurableSequence(bugs);
        // IDs start at random, so that a reply from before a restart does not match a new read.
        lastReading = env.random().nextLong() >>> 2;
    }

    private final class InitialAcceptors implements Acceptors {
        @Override
        public int count() {
            return initialMembers.size();
        }

        @Override
        public void ask(Request request) {
            queryMembers();
            port.send(initialMembers, request.encode());
            onRequest(env.self(), request);
        }
    }

    /** Sets the nodes from which a late joiner discovers the acceptors. */
    void meet(Supplier<SortedSet<Integer>> others) {
        members = others;
    }

    private void queryMembers() {
        if (initialMembers.isEmpty()) {
            port.send(members.get(), new RegisterMessage.Who().encode());
        }
    }

    private void met(RegisterMessage.These these) {
        if (initialMembers.isEmpty() && !these.acceptors().isEmpty()) {
            port.keep(numbered(JOINED, these.encode()));
        }
    }

    SortedSet<Integer> initialMembers() {
        return initialMembers;
    }

    void start() {
        if (initialMembers.isEmpty()) {
            numbers.join(env.random());
        }
        numbers.start(change -> port.keep(numbered(STARTED, change)));
        if (numbers.joined()) {
            // Wait until every proposal that may count a vote from this node's former disk has timed out.
            env.after(requestNanos, this::restore);
        }
    }

    private boolean votes() {
        return (restored || !numbers.joined()) && initialMembers.contains(env.self());
    }

    /**
     * Retries until this node has restored its acceptor state, or learns that it is not an acceptor. For a log, it must
     * first apply the entries that the other acceptors have compacted.
     */
    private void restore() {
        if (initialMembers.isEmpty()) {
            queryMembers();
        } else if (restored || !initialMembers.contains(env.self())) {
            restoration = null;
            return;
        } else {
            if (restoration == null) {
                restoration = new AcceptorRecovery(port, initialMembers);
            }
            Acceptor others = restoration.merged();
            if (!restoration.querySilent() && acceptor.forgotAsMuchAs(others)) {
                List<ByteWriter> changes = acceptor.changesTo(others, () -> new ByteWriter().u8(ACCEPTOR));
                changes.add(new ByteWriter().u8(RESTORED));
                port.keep(changes);
            }
        }
        env.after(Math.max(TICK_NANOS_MIN, timeoutNanos()), this::restore);
    }

    private static ByteWriter numbered(int kind, ByteWriter change) {
        return new ByteWriter(1 + change.length()).u8(kind).raw(change);
    }

    // Proposing.

    @Override
    public void change(String key, UnaryOperator<byte[]> change, Consumer<Outcome> then) {
        change(key, change, env.monotonicNanos() + requestNanos, then);
    }

    void change(String key, UnaryOperator<byte[]> change, long deadline, Consumer<Outcome> then) {
        busy.add(key);
        tickSoon();
        proposers
                .computeIfAbsent(key, each -> new Proposer(each, env, numbers, acceptor, acceptors, timeoutNanos()))
                .add(new Proposer.Change(change, then, deadline));
    }

    /** Completes the pending proposals for a write-once register whose value is now known. */
    void settle(String key, byte[] value) {
        Proposer proposer = proposers.remove(key);
        if (proposer != null) {
            proposer.settle(value);
        }
    }

    // Reading.

    @Override
    public void read(String prefix, Read then) {
        read(prefix, prefix + Character.MAX_VALUE, then);
    }

    void readOne(String key, Read then) {
        read(key, key + '\0', then);
    }

    /** Reads the registers from one key up to, not including, another. */
    void read(String from, String to, Read then) {
        if (initialMembers.isEmpty()) {
            queryMembers();
            env.after(0, () -> then.failed("it is not known yet who the acceptors are"));
            return;
        }
        Look scan = new Look(++lastReading, from, to);
        long now = env.monotonicNanos();
        readings.put(scan.id(), new QuorumRead(scan, acceptors.majority(), now, now + requestNanos, then));
        tickSoon();
        scan(scan);
    }

    private void scan(Look scan) {
        port.send(initialMembers, scan.encode());
        if (votes()) {
            seen(env.self(), acceptor.scan(scan));
        }
    }

    private void seen(int node, Seen seen) {
        QuorumRead reading = readings.get(seen.id());
        if (reading == null) {
            return;
        }
        if (reading.scan.from().compareTo(seen.kept()) < 0) {
            readings.remove(seen.id());
            reading.then.forgotten(node);
            return;
        }
        reading.take(node, seen);
        if (reading.decided()) {
            readings.remove(seen.id());
            reading.finish();
        } else if (reading.allReplied(initialMembers.size())) {
            decide(reading);
        }
    }

    /** Resolves each key on which the acceptors disagree by proposing the identity function. */
    private void decide(QuorumRead reading) {
        readings.remove(reading.scan.id());
        boolean[] over = {false};
        for (String key : List.copyOf(reading.undecided())) {
            change(key, value -> value, reading.deadline, outcome -> {
                if (over[0]) {
                    return;
                }
                if (outcome instanceof Outcome.Done done) {
                    reading.decide(key, done.before());
                    over[0] = reading.decided();
                    if (over[0]) {
                        reading.finish();
                    }
                } else {
                    over[0] = true;
                    reading.then.failed("acceptors differ, and no majority decided in time");
                }
            });
        }
    }

    @Override
    public void watch(String prefix, BiConsumer<String, byte[]> watcher) {
        watchers.put(prefix, watcher);
        acceptor.forEach(prefix, watcher);
    }

    // Time.

    /** The timeout after which a request is resent to the acceptors. */
    private long timeoutNanos() {
        return requestNanos / 8;
    }

    private void tickSoon() {
        if (!ticking) {
            ticking = true;
            env.after(Math.max(TICK_NANOS_MIN, requestNanos / 50), this::tick);
        }
    }

    private void tick() {
        ticking = false;
        for (String key : List.copyOf(busy)) {
            Proposer proposer = proposers.get(key);
            if (proposer == null || !proposer.tick()) {
                busy.remove(key);
            }
        }
        long now = env.monotonicNanos();
        List.copyOf(readings.values()).forEach(reading -> tick(reading, now));
        if (!busy.isEmpty() || !readings.isEmpty()) {
            tickSoon();
        }
    }

    private void tick(QuorumRead reading, long now) {
        if (now >= reading.deadline) {
            readings.remove(reading.scan.id());
            reading.then.failed("no majority of the acceptors answered in time");
        } else if (reading.hasQuorum()) {
            decide(reading);
        } else if (now - reading.sentNanos >= timeoutNanos()) {
            reading.sentNanos = now;
            scan(reading.scan);
        }
    }

    // Messages.

    void receive(int peer, ByteReader bytes) {
        RegisterMessage message = RegisterMessage.decode(bytes);
        if (message instanceof Request request) {
            onRequest(peer, request);
        } else if (message instanceof Look scan) {
            if (votes()) {
                port.send(peer, acceptor.scan(scan).encode());
            }
        } else if (message instanceof RegisterMessage.Who) {
            port.send(peer, new RegisterMessage.These(initialMembers).encode());
        } else if (message instanceof RegisterMessage.These these) {
            met(these);
        } else if (message instanceof RegisterMessage.Recall recall) {
            if (votes()) {
                ByteWriter all = new ByteWriter();
                acceptor.save(all);
                port.send(peer, new RegisterMessage.Recalled(recall.id(), all.toBytes()).encode());
            }
        } else if (message instanceof RegisterMessage.Recalled recalled) {
            if (restoration != null) {
                restoration.take(peer, recalled);
            }
        } else if (!initialMembers.contains(peer)) {
            throw new MalformedException("an answer of who is no acceptor");
        } else if (message instanceof Seen seen) {
            seen(peer, seen);
        } else {
            voted(peer, (Vote) message);
        }
    }

    private void onRequest(int node, Request request) {
        if (votes()) {
            if (requests.isEmpty()) {
                env.after(0, this::answer);
            }
            requests.add(request);
            askers.add(node);
        }
    }

    private void answer() {
        List<Request> all = requests;
        List<Integer> who = askers;
        requests = new ArrayList<>();
        askers = new ArrayList<>();
        List<Vote> votes =
                acceptor.answer(all, () -> new ByteWriter(RegisterMessage.BYTES_USUAL).u8(ACCEPTOR), port::keep);
        for (int i = 0; i < votes.size(); i++) {
            if (who.get(i) == env.self()) {
                voted(env.self(), votes.get(i));
            } else {
                port.send(who.get(i), votes.get(i).encode());
            }
            if (all.get(i) instanceof Accept accept && votes.get(i) instanceof RegisterMessage.Accepted) {
                notifyWatchers(accept.key(), accept.held().value());
            }
        }
    }

    private void notifyWatchers(String key, byte[] value) {
        watchers.forEach((prefix, watcher) -> {
            if (key.startsWith(prefix)) {
                watcher.accept(key, value);
            }
        });
    }

    private void voted(int node, Vote vote) {
        Proposer proposer = proposers.get(vote.key());
        if (proposer != null) {
            proposer.take(node, vote);
        }
    }

    String describe(ByteReader message) {
        return RegisterMessage.decode(message).toString();
    }

    // Persistence.

    void apply(ByteReader change) {
        int kind = change.u8();
        switch (kind) {
            case STARTED -> numbers.apply(change);
            case ACCEPTOR -> acceptor.apply(change);
            case JOINED -> initialMembers.addAll(((RegisterMessage.These) RegisterMessage.decode(change)).acceptors());
            case RESTORED -> restored = true;
            default -> throw new MalformedException("no change of kind " + kind);
        }
    }

    void save(ByteWriter to) {
        numbers.save(to);
        to.varint(initialMembers.size());
        initialMembers.forEach(to::varint);
        acceptor.save(to);
        if (numbers.joined()) {
            to.bool(restored);
        }
    }

    void load(ByteReader from) {
        numbers.apply(from);
        initialMembers.addAll(RegisterMessage.nodes(from));
        acceptor.load(from);
        restored = numbers.joined() && from.bool();
    }

    /** Discards obsolete registers. Call it when applying a journal record. */
    void forgetBefore(String key) {
        acceptor.forgetBefore(key);
    }
}
