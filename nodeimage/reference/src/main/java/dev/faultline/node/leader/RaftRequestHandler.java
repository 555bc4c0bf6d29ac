package dev.faultline.node.leader;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.StorageException;
import dev.faultline.node.machine.LogCommand;
import dev.faultline.node.machine.ReplicatedMachine;
import dev.faultline.node.protocol.Command;
import dev.faultline.node.protocol.LockOperation;
import dev.faultline.node.protocol.Operation;
import dev.faultline.node.protocol.Request;
import dev.faultline.node.protocol.RequestFrame;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.raft.Proposal;
import dev.faultline.node.raft.Raft;
import dev.faultline.node.raft.RaftStore;
import dev.faultline.node.raft.ReadDone;
import dev.faultline.node.raft.ReadMode;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves requests from this node's Raft replica: commands if it is the leader, and reads by the read mode. */
final class RaftRequestHandler {
    private final LeaderOptions options;
    private final ReplicatedMachine machine;
    private final LeaderClock clock;
    private final Raft raft;
    private final RaftStore log;
    private final PendingProposals proposed;
    private @Nullable SpeculativeState ahead;

    /** Whether the last proposal found the disk full, which starts a leadership transfer. */
    private boolean full;

    RaftRequestHandler(
            Env env,
            LeaderOptions options,
            ReplicatedMachine machine,
            Raft raft,
            RaftStore log,
            PendingProposals proposed) {
        this.options = options;
        this.machine = machine;
        this.clock = new LeaderClock(env, machine);
        this.raft = raft;
        this.log = log;
        this.proposed = proposed;
    }

    /** Handles gaining or losing leadership. */
    void leads(boolean leads) {
        clock.begin();
        full = false;
        ahead = leads && options.answersAtOnce()
                ? new SpeculativeState(options.bugs(), machine, raft.appliedIndex(), log)
                : null;
    }

    /** Whether this node can serve the request without forwarding it, even as a follower. */
    boolean servesHere(Request request) {
        return request instanceof Command command
                && command.operation().reads()
                && options.reads() != LeaderOptions.Reads.LOG
                && !options.answersAtOnce();
    }

    /** Whether this read can use the local state without checking that it is current. */
    boolean answersByItself(RequestFrame frame) {
        if (!(frame.request() instanceof Command command)
                || !command.operation().reads()
                || command.operation() instanceof LockOperation) {
            return false;
        }
        return switch (options.reads()) {
            case LOCAL -> true;
            case SESSION -> options.has(Bug.SESSION_FORGOTTEN) || frame.seen() <= raft.appliedIndex();
            case INDEX, LEASE, LOG -> false;
        };
    }

    /** The last log index that a response now reflects, or 0 unless the read mode needs it. */
    long seen() {
        if (options.reads() != LeaderOptions.Reads.SESSION) {
            return 0;
        }
        return ahead == null ? raft.appliedIndex() : log.lastIndex();
    }

    void serve(Request request, Consumer<Outcome> then) {
        if (request instanceof Command command
                && command.operation().reads()
                && options.reads() != LeaderOptions.Reads.LOG) {
            read(command.operation(), then);
        } else {
            command(new LogCommand.Asked(request), then, ahead != null);
        }
    }

    /** Puts a command into the log; its outcome is that of the committed entry. */
    void propose(LogCommand command, Consumer<Outcome> then) {
        command(command, then, false);
    }

    private void command(LogCommand command, Consumer<Outcome> then, boolean atOnce) {
        byte[] stamped = command.stamped(clock.stampNanos());
        Optional<Proposal> proposal;
        try {
            proposal = raft.propose(stamped);
        } catch (StorageException e) {
            if (!e.full()) {
                throw e;
            }
            full = true;
            proposal = Optional.empty();
        }
        if (proposal.isEmpty()) {
            then.accept(new Outcome.NotServed(
                    full ? "the leader's disk is full" : "this node does not lead, or hands its leadership on"));
            return;
        }
        full = false;
        Response early = ahead == null ? null : ahead.apply(proposal.get().index(), stamped);
        if (early != null && atOnce) {
            then.accept(new Outcome.Final(early));
        } else {
            proposed.await(proposal.get(), then);
        }
    }

    /** Reads once the local state is as current as the read mode requires, or reports why it cannot. */
    private void read(Operation operation, Consumer<Outcome> then) {
        when(options.reads() == LeaderOptions.Reads.LEASE ? ReadMode.LEASE : ReadMode.INDEX, then, () -> {
            ReplicatedMachine current = ahead == null ? machine : ahead.machine();
            then.accept(new Outcome.Final(current.read(operation)));
        });
    }

    /** Runs the action once ReadIndex has confirmed that the local state is current. */
    void whenCurrent(Consumer<Outcome> otherwise, Runnable action) {
        when(ReadMode.INDEX, otherwise, action);
    }

    private void when(ReadMode mode, Consumer<Outcome> otherwise, Runnable action) {
        raft.read(mode, new ReadDone() {
            @Override
            public void ready() {
                action.run();
            }

            @Override
            public void refused() {
                otherwise.accept(new Outcome.NotServed("nobody could tell that what was read is current"));
            }
        });
    }

    boolean leads() {
        return raft.leads();
    }
}
