package dev.faultline.node.paxos;

import dev.faultline.node.Env;
import dev.faultline.node.protocol.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Fetches missing chosen entries from the acceptors. It serves a read once this node has applied every entry that was
 * chosen before the read arrived.
 */
final class LogCatchUp {
    private static final long RETRY_NANOS = 50_000_000;

    private final Env env;
    private final CasPaxosNode agreement;
    private final LogApplier replay;
    private final Log log;

    private List<PendingRequest> reads = new ArrayList<>();
    private boolean running;
    private boolean behind;

    /** Callbacks to the log. */
    interface Log {
        /** An entry is chosen. */
        void learn(long slot, byte[] entry);

        /** This acceptor has compacted the missing entries into a snapshot. */
        void forgotten(int acceptor);

        /** An attempt to catch up has ended, successfully or not. */
        void caughtUp();
    }

    LogCatchUp(Env env, CasPaxosNode agreement, LogApplier replay, Log log) {
        this.env = env;
        this.agreement = agreement;
        this.replay = replay;
        this.log = log;
    }

    /** Queues a read until this node has caught up. */
    void read(PendingRequest pending) {
        reads.add(pending);
        begin();
    }

    void begin() {
        if (running) {
            behind = true;
            return;
        }
        running = true;
        behind = false;
        List<PendingRequest> current = reads;
        reads = new ArrayList<>();
        agreement.read(SlotKeys.key(replay.slot() + 1), SlotKeys.END, new SharedRegisters.Read() {
            @Override
            public void values(SortedMap<String, byte[]> values) {
                values.forEach((key, entry) -> log.learn(SlotKeys.slot(key), entry));
                current.forEach(pending -> pending.answer(replay.read(((Command) pending.request).operation())));
                end(0);
            }

            @Override
            public void failed(String reason) {
                reads.addAll(0, current);
                behind = true;
                end(RETRY_NANOS);
            }

            @Override
            public void forgotten(int acceptor) {
                log.forgotten(acceptor);
                failed("");
            }
        });
    }

    /** Ends this attempt, and starts another after {@code pauseNanos} if one is needed. */
    private void end(long pauseNanos) {
        running = false;
        log.caughtUp();
        reads.removeIf(PendingRequest::answered);
        if (behind || !reads.isEmpty()) {
            env.after(pauseNanos, () -> {
                if (!running) {
                    begin();
                }
            });
        }
    }
}
