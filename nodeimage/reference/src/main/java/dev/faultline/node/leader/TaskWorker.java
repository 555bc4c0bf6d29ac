package dev.faultline.node.leader;

import dev.faultline.node.Env;
import java.util.TreeMap;

/**
 * Runs the tasks assigned to this node. Its state is lost in a restart and the leader resends, so the work is done at
 * least once. The state machine ensures that it takes effect only once.
 */
final class TaskWorker {
    private static final int KEPT = 1_000;

    private final Env env;
    private final long workNanos;
    private final TreeMap<Key, Work> works = new TreeMap<>();

    /** The finished work by sequence number, for evicting old entries. */
    private final TreeMap<Long, Key> done = new TreeMap<>();

    private long begun;

    private record Key(long task, long attempt) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byTask = Long.compare(task, other.task);
            return byTask != 0 ? byTask : Long.compare(attempt, other.attempt);
        }
    }

    private static final class Work {
        private final long number;
        private int leader;
        private boolean done;

        Work(long number) {
            this.number = number;
        }
    }

    TaskWorker(Env env, long workNanos) {
        this.env = env;
        this.workNanos = workNanos;
    }

    /** Handles an assignment, which may be a repeat. */
    void dispatch(int leader, PeerMessage.Dispatch dispatch) {
        Key key = new Key(dispatch.task(), dispatch.attempt());
        Work work = works.get(key);
        if (work == null) {
            work = new Work(++begun);
            begin(key, work);
        }
        work.leader = leader;
        sendProgress(key, work);
    }

    private void begin(Key key, Work work) {
        works.put(key, work);
        while (!done.isEmpty() && done.firstKey() <= begun - KEPT) {
            works.remove(done.pollFirstEntry().getValue());
        }
        env.after(workNanos, () -> {
            work.done = true;
            done.put(work.number, key);
            sendProgress(key, work);
        });
    }

    private void sendProgress(Key key, Work work) {
        env.send(work.leader, new PeerMessage.Progress(key.task, key.attempt, work.done).encode());
    }
}
