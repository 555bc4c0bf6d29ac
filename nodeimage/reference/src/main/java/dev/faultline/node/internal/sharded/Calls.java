package dev.faultline.node.internal.sharded;

import dev.faultline.node.Env;
import dev.faultline.node.internal.sharded.data.Answer;
import dev.faultline.node.internal.sharded.data.Frame;
import dev.faultline.node.internal.sharded.data.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * Remote procedure calls to the leaders of groups. A call is sent again until it is answered. Each repetition also goes
 * through another node, because a partial partition can separate two leaders that both still have a quorum.
 */
final class Calls {

    static final long FOREVER = Long.MAX_VALUE / 2;

    private static final long RESEND_NANOS = 200 * ShardedOptions.MILLI;

    private final Env env;
    private final List<Integer> nodes;
    private final IntUnaryOperator leaders;
    private final Consumer<Frame> loopback;
    private final Map<Long, Consumer<Answer>> open = new HashMap<>();

    /** It starts at random, so that an answer to an earlier process of this node matches no call. */
    private long lastId;

    /** @param leaders the leader of each group, or 0 if none is known */
    Calls(Env env, List<Integer> nodes, IntUnaryOperator leaders, Consumer<Frame> loopback) {
        this.env = env;
        this.nodes = nodes;
        this.leaders = leaders;
        this.loopback = loopback;
        lastId = env.random().nextLong() >>> 16;
    }

    /** @param wanted once it is false, calls are dropped without an answer */
    Caller within(long nanos, BooleanSupplier wanted) {
        return new Caller(env.monotonicNanos() + nanos, wanted);
    }

    void send(int node, Frame frame) {
        if (node == env.self()) {
            env.after(0, () -> loopback.accept(frame));
        } else if (node != 0) {
            env.send(node, frame.encode());
        }
    }

    /** Passes on a call that has reached a node that does not lead the group. */
    void relay(Frame.Call call) {
        int leader = leaders.applyAsInt(call.group());
        if (leader != env.self()) {
            send(leader, call);
        }
    }

    void returned(Frame.Return answer) {
        if (answer.caller() != env.self()) {
            send(answer.caller(), answer);
            return;
        }
        Consumer<Answer> then = open.remove(answer.id());
        if (then != null) {
            then.accept(answer.answer());
        }
    }

    /** Makes calls with a common deadline. A call without an answer by then is answered with {@code UNKNOWN}. */
    final class Caller {

        private final long deadlineNanos;
        private final BooleanSupplier wanted;

        private Caller(long deadlineNanos, BooleanSupplier wanted) {
            this.deadlineNanos = deadlineNanos;
            this.wanted = wanted;
        }

        void call(int group, Request request, Consumer<Answer> then) {
            long id = ++lastId;
            open.put(id, answer -> {
                if (wanted.getAsBoolean()) {
                    then.accept(answer);
                }
            });
            attempt(new Frame.Call(env.self(), id, group, request), 0);
        }

        /** Calls several groups at once, and passes on their answers when all have come. */
        void callAll(Collection<Integer> groups, Function<Integer, Request> request, Consumer<List<Answer>> then) {
            List<Answer> answers = new ArrayList<>();
            if (groups.isEmpty()) {
                then.accept(answers);
            }
            for (int group : groups) {
                call(group, request.apply(group), answer -> {
                    answers.add(answer);
                    if (answers.size() == groups.size()) {
                        then.accept(answers);
                    }
                });
            }
        }

        private void attempt(Frame.Call call, int attempts) {
            if (!open.containsKey(call.id())) {
                return;
            }
            long leftNanos = deadlineNanos - env.monotonicNanos();
            if (leftNanos <= 0 || !wanted.getAsBoolean()) {
                send(env.self(), new Frame.Return(env.self(), call.id(), Answer.Outcome.UNKNOWN));
                return;
            }
            send(leaders.applyAsInt(call.group()), call);
            if (attempts > 0) {
                send(nodes.get(attempts % nodes.size()), call);
            }
            env.after(Math.min(RESEND_NANOS, leftNanos), () -> attempt(call, attempts + 1));
        }
    }
}
