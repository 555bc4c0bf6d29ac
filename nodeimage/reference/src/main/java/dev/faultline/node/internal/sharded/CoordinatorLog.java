package dev.faultline.node.internal.sharded;

import dev.faultline.node.internal.sharded.data.Answer;
import dev.faultline.node.internal.sharded.data.Answer.Outcome;
import dev.faultline.node.internal.sharded.data.Codec;
import dev.faultline.node.internal.sharded.data.Request;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The coordinator's durable state: the transactions and sagas that have begun and not ended, and all decisions. */
final class CoordinatorLog implements Group.Machine {

    private record State(SortedMap<Long, Request.Begin> open, SortedMap<Long, Outcome> decisions) {}

    private static final Codec<State> SNAPSHOT = new Codec<>(State.class);

    private State state = new State(new TreeMap<>(), new TreeMap<>());

    List<Request.Begin> open() {
        return List.copyOf(state.open.values());
    }

    Optional<Outcome> decision(long id) {
        return Optional.ofNullable(state.decisions.get(id));
    }

    @Override
    public Answer apply(Request entry) {
        if (entry instanceof Request.Begin begin) {
            boolean isNew =
                    !state.decisions.containsKey(begin.id()) && state.open.putIfAbsent(begin.id(), begin) == null;
            return isNew ? Outcome.OK : Outcome.REFUSED;
        }
        if (entry instanceof Request.Decision decision) {
            return state.decisions.computeIfAbsent(decision.id(), id -> decision.outcome());
        }
        state.open.remove(((Request.End) entry).id());
        return Outcome.OK;
    }

    @Override
    public byte[] snapshot() {
        return SNAPSHOT.encode(state);
    }

    @Override
    public void restore(byte[] snapshot) {
        state = SNAPSHOT.decode(snapshot);
    }
}
