package dev.faultline.node.replicas;

import dev.faultline.node.datum.Datum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One quorum request to the owners of a key, which is resent until enough have replied. Each owner counts once, however
 * often it replies.
 */
final class QuorumRequest {
    /** The request ID, which replies repeat. */
    final long id;

    /** Replies after this time are ignored. */
    final long deadline;

    private final PreferenceList holders;
    private final Terms terms;
    private final IntFunction<Message> request;
    private final Listener listener;

    /** The counted reply of each owner, or of its fallback node. */
    private final Map<Integer, @Nullable Datum> answers = new TreeMap<>();

    /** Owners for which another node keeps a hint. */
    private final Set<Integer> hinted = new TreeSet<>();

    private final Set<Integer> full = new TreeSet<>();
    private int given;
    private boolean enough;

    /**
     * The quorum rules.
     *
     * @param needed the number of owners that must reply
     * @param first whether the first owner must be among them
     * @param standIns whether requests for owners that are down also go to fallback nodes
     * @param standInsCount whether a fallback node's reply counts for its owner
     * @param answersCount whether duplicate replies count, which is a seeded bug
     */
    record Terms(int needed, boolean first, boolean standIns, boolean standInsCount, boolean answersCount) {}

    /** Receives the result. */
    interface Listener {
        /** Called once, when the quorum is reached. */
        void enough(QuorumRequest poll);

        /** Called for each reply after the quorum. */
        default void late(int owner, @Nullable Datum copy) {}
    }

    /** The function {@code request} creates the request for each owner. */
    QuorumRequest(
            long id,
            PreferenceList holders,
            Terms terms,
            long deadline,
            IntFunction<Message> request,
            Listener listener) {
        this.id = id;
        this.deadline = deadline;
        this.holders = holders;
        this.terms = terms;
        this.request = request;
        this.listener = listener;
    }

    /**
     * Sends the request to all owners or, once the quorum is reached, to those that have not replied. This node comes
     * last, because its reply is synchronous and may complete the quorum.
     */
    void ask() {
        List<Integer> silent = new ArrayList<>(holders.owners());
        if (enough) {
            silent.removeAll(answers.keySet());
        }
        if (terms.standIns()) {
            sendToFallbacks(holders.down(silent));
        }
        holders.selfLast(silent).forEach(owner -> holders.send(owner, request.apply(owner)));
    }

    /** Leaves a hint for each owner that is still silent, though it may be up. */
    void hintSilent() {
        List<Integer> silent = new ArrayList<>(holders.owners());
        silent.removeAll(answers.keySet());
        if (terms.standIns()) {
            sendToFallbacks(silent);
        }
    }

    private void sendToFallbacks(List<Integer> missing) {
        List<Integer> wanted = new ArrayList<>(missing);
        wanted.removeAll(hinted);
        holders.standIns(wanted).forEach((owner, other) -> holders.send(other, request.apply(owner)));
    }

    void take(int peer, ReplicaMessage.Reply reply) {
        int owner = reply.owner();
        if (!holders.owners().contains(owner)) {
            return;
        }
        if (!reply.done()) {
            full.add(peer);
            return;
        }
        if (peer != owner) {
            hinted.add(owner);
            if (!terms.standInsCount()) {
                return;
            }
        }
        given++;
        answers.put(owner, ReplicaStore.merge(answers.get(owner), reply.copy()));
        if (enough) {
            listener.late(owner, reply.copy());
        } else if (counted() >= terms.needed()
                && (!terms.first() || answers.containsKey(holders.owners().get(0)))) {
            enough = true;
            listener.enough(this);
        }
    }

    private int counted() {
        return terms.answersCount() ? given : answers.size();
    }

    /** The merge of all replies, or null if no replica has the key. */
    @Nullable
    Datum merged() {
        Datum merged = null;
        for (Datum copy : answers.values()) {
            merged = ReplicaStore.merge(merged, copy);
        }
        return merged;
    }

    /** The number of owners that returned exactly this value. */
    int holding(Datum datum) {
        return Math.toIntExact(answers.values().stream().filter(datum::equals).count());
    }

    int owners() {
        return holders.owners().size();
    }

    /** What each owner answered. */
    Map<Integer, @Nullable Datum> answers() {
        return answers;
    }

    /** Whether each owner has answered, or another node keeps a hint for it. */
    boolean settled() {
        return holders.owners().stream().allMatch(owner -> answers.containsKey(owner) || hinted.contains(owner));
    }

    /** Explains why the quorum was not reached. */
    String shortfall() {
        return answers.size() + " of " + terms.needed() + " needed owners answered" + because(full);
    }

    private static String because(Collection<Integer> full) {
        return full.isEmpty() ? "" : "; no room on the disks of nodes " + full;
    }
}
