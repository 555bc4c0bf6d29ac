package dev.faultline.node.sim;

import dev.faultline.node.NodeProgram;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One machine: clock and disk, which outlive processes, and at most one process. */
final class Host {
    final int node;
    final Agenda agenda;
    final WorldOptions options;
    final SimulatedNetwork network;
    final CompositeObserver observers;
    final ProcessLocalTime localTime;
    final SimulatedClock clock;
    final SimulatedDisk disk;
    final OptInBehaviors rules;
    /** Randomizes the order in which a process reads its backlog. */
    final Dice sockets;

    private final Function<String, RandomGenerator> dice;
    private final ClientConnections connections;

    /** The factor by which processing time is multiplied. */
    double slowness = 1;

    private @Nullable Process process;
    private long incarnation;
    private @Nullable String death;

    Host(
            int node,
            Agenda agenda,
            Function<String, RandomGenerator> dice,
            WorldOptions options,
            SimulatedNetwork network,
            CompositeObserver observers,
            ClientConnections connections) {
        this.node = node;
        this.agenda = agenda;
        this.dice = dice;
        this.options = options;
        this.network = network;
        this.observers = observers;
        this.connections = connections;
        rules = network.rules;
        sockets = dice("sockets");
        localTime = new ProcessLocalTime(agenda);
        clock = new SimulatedClock(localTime, dice("clock"), options);
        disk = new SimulatedDisk(
                localTime, options, dice("disk's latency"), dice("disk's errors"), dice("disk's losses"));
    }

    private Dice dice(String what) {
        return new Dice(dice.apply("node " + node + " " + what));
    }

    @Nullable
    Process process() {
        return process;
    }

    long incarnation() {
        return incarnation;
    }

    @Nullable
    String death() {
        return death;
    }

    void boot(NodeProgram program) {
        if (process != null) {
            throw new IllegalStateException("node " + node + " runs already");
        }
        death = null;
        incarnation++;
        process = new Process(this, program, incarnation, dice("process " + incarnation));
        observers.started(agenda.nanos(), node, incarnation);
        process.start();
    }

    CrashReport crash(PowerLoss loss) {
        // A total loss is aimed at the worst case, in which the peers have heard all that the disk forgets.
        if (rules.orderedLinks && loss != PowerLoss.TOTAL) {
            network.peers.loseSendBuffers(node, dice("send buffers " + incarnation));
        }
        end("crashed");
        return disk.crash(node, incarnation, loss);
    }

    void exit() {
        end("exited");
        disk.exit();
    }

    void died(Throwable thrown) {
        String why = thrown.getClass().getSimpleName() + ": " + thrown.getMessage();
        observers.threw(agenda.nanos(), node, thrown);
        end("died: " + why);
        disk.exit();
        death = why;
    }

    void pause() {
        running().pause();
        observers.changed(agenda.nanos(), node, incarnation, "paused");
    }

    void resume() {
        Process resuming = running();
        observers.changed(agenda.nanos(), node, incarnation, "resumed");
        resuming.resume();
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException("node " + node + " does not run");
        }
        return process;
    }

    private void end(String how) {
        if (process == null) {
            return;
        }
        process.end();
        process = null;
        observers.changed(agenda.nanos(), node, incarnation, how);
        connections.broken(node);
        network.disconnect(node);
    }
}
