package dev.faultline.harness.run.internal.lifecycle;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.NodeRoles;
import dev.faultline.harness.fault.OtherFaults;
import dev.faultline.harness.fault.PlanEntry;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.Trigger;
import dev.faultline.harness.fault.Trigger.FileCall;
import dev.faultline.harness.fault.internal.trap.Trap;
import dev.faultline.harness.fault.internal.trap.TrapWatcher;
import dev.faultline.harness.time.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The traps that wait during the first start of the system, before there is a history. */
final class FirstStartTraps implements TrapWatcher.Owner, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FirstStartTraps.class);

    private final Field field;
    private final TrapWatcher watcher;
    private final Map<Integer, Scheduled> waiting = new TreeMap<>();
    private final Deque<Scheduled> due = new ArrayDeque<>();
    private final List<Trap> sprung = new ArrayList<>();

    FirstStartTraps(Field field, FaultPlan plan) {
        // The other nodes may not be up yet, so a restarted node need not answer.
        this.field = field.among(new OtherFaults() {
            @Override
            public List<Fault> active() {
                return List.of();
            }

            @Override
            public List<Fault> met() {
                return List.of();
            }

            @Override
            public boolean isAnotherDue() {
                return true;
            }
        });
        this.watcher = new TrapWatcher(field.cluster(), this);
        for (PlanEntry any : plan.faults()) {
            if (any instanceof Scheduled entry
                    && call(entry).filter(FileCall::firstStart).isPresent()) {
                waiting.put(entry.number(), entry);
            }
        }
    }

    private static Optional<FileCall> call(Scheduled entry) {
        return entry.trigger().flatMap(Trigger::fileCall);
    }

    /** Arms the traps, if there are any. */
    void arm() {
        if (!waiting.isEmpty()) {
            watcher.start();
        }
    }

    @Override
    public synchronized Map<Integer, FileCall> armed(String node) {
        List<String> nodes = field.cluster().names();
        NodeRoles roles = new NodeRoles(nodes, null, null, Map.of(), Set.of())
                .among(field.system().topology(nodes), List.of());
        Map<Integer, FileCall> armed = new TreeMap<>();
        waiting.forEach((number, entry) -> call(entry)
                .filter(call ->
                        call.node().map(name -> roles.includes(name, node)).orElse(true))
                .ifPresent(call -> armed.put(number, call)));
        return armed;
    }

    /** A call without a server is part of the harness's own set-up. */
    @Override
    public boolean takes(int number, FileCall held) {
        Node node = field.cluster().node(held.node().orElseThrow());
        if (field.system().process(node).isEmpty() || !watcher.claim(node, number)) {
            return false;
        }
        synchronized (this) {
            Scheduled entry = waiting.remove(number);
            if (entry != null) {
                due.add(new Scheduled(number, ((Trap) entry.fault()).at(held), Duration.ZERO, entry.hold()));
            }
            return entry != null;
        }
    }

    /** Whether a call is held. */
    synchronized boolean isDue() {
        return !due.isEmpty();
    }

    private synchronized @Nullable Scheduled next() {
        return due.poll();
    }

    /**
     * Injects and heals the faults whose calls are held.
     *
     * @param done receives each fault's name and what it did
     * @throws IllegalStateException if a fault did not take effect
     */
    void inject(BiConsumer<String, String> done) {
        for (Scheduled entry = next(); entry != null; entry = next()) {
            Injection injection = field.inject(entry.fault());
            long end = field.clock().nanos() + entry.hold().toNanos();
            Await.until(
                    field.clock(),
                    entry.hold(),
                    Duration.ofMillis(10),
                    () -> field.clock().nanos() >= end);
            injection.observe();
            Evidence evidence = injection.evidence();
            try {
                injection.heal();
                evidence = injection.evidence();
            } catch (IllegalStateException e) {
                LOG.info("{}: the node did not start again", entry.name(), e); // The wait for the system reports that.
            }
            if (!evidence.proved()) {
                throw new IllegalStateException(entry.name() + " did not take effect: " + evidence.summary());
            }
            sprung.add((Trap) entry.fault());
            done.accept(entry.name(), "in the first start, " + entry.fault().description());
        }
    }

    /** The last trap that crashed a node, unless another one made a call fail, after which a system may refuse to start. */
    Optional<Trap> crash() {
        return sprung.stream().allMatch(trap -> trap.effect().crashes())
                ? sprung.stream().reduce((first, last) -> last)
                : Optional.empty();
    }

    /** One sentence for each trap that has not sprung. */
    synchronized List<String> failures() {
        return waiting.values().stream()
                .map(entry ->
                        "the trigger of " + entry.name() + " (" + entry.fault().description() + ") never fired: "
                                + call(entry).orElseThrow().absence() + " in the first start")
                .toList();
    }

    /** A call that was taken after the system had come up goes on. */
    @Override
    public synchronized void close() {
        watcher.close();
        due.forEach(entry ->
                watcher.release(field.cluster().node(entry.fault().targets().first())));
        waiting.clear();
    }
}
