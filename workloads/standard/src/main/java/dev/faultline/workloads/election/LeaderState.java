package dev.faultline.workloads.election;

import dev.faultline.checkers.election.Plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A leader's state.
 *
 * @param sinceNanos when it learned that it leads, or resumed after its last stall
 * @param candidates the candidates as of its last heartbeat
 * @param workers the worker of each task, initially from the predecessor's plan
 */
record LeaderState(long epoch, long sinceNanos, List<Long> candidates, List<Long> workers) {
    static final int TASKS = 8;

    LeaderState since(long nanos) {
        return new LeaderState(epoch, nanos, candidates, workers);
    }

    LeaderState among(List<Long> present) {
        return new LeaderState(epoch, sinceNanos, present, workers);
    }

    LeaderState after(Plan plan) {
        return new LeaderState(epoch, sinceNanos, candidates, plan.workers());
    }

    /**
     * Moves a task to the least loaded worker only if its own worker is gone, or has at least two more tasks than that
     * one.
     */
    Plan plan(long serial) {
        List<Long> next = new ArrayList<>(workers);
        Comparator<Long> byLoad = Comparator.comparingInt(worker -> Collections.frequency(next, worker));
        for (int task = 0; task < TASKS; task++) {
            Long idlest = Collections.min(candidates, byLoad);
            if (task == next.size()) {
                next.add(idlest);
            } else if (!candidates.contains(next.get(task))
                    || Collections.frequency(next, next.get(task)) > Collections.frequency(next, idlest) + 1) {
                next.set(task, idlest);
            }
        }
        return new Plan(epoch, serial, next);
    }
}
