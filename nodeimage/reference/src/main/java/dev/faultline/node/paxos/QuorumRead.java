package dev.faultline.node.paxos;

import dev.faultline.node.paxos.RegisterMessage.Copy;
import dev.faultline.node.paxos.RegisterMessage.Look;
import dev.faultline.node.paxos.RegisterMessage.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A quorum read, which does not write to the acceptors. If a majority last accepted the same ballot, its value is
 * chosen. No value chosen before the read began can be newer, because a member of that majority would have it. If the
 * acceptors disagree, the key needs a proposal.
 */
final class QuorumRead {
    private static final Copy NONE = new Copy("", Ballot.NONE, RegisterState.NO_VALUE);

    final Look scan;
    final SharedRegisters.Read then;
    final long deadline;
    long sentNanos;
    private final int majority;
    private final TreeMap<Integer, List<Copy>> answers = new TreeMap<>();

    /** The decided values. No bytes means that the key has no value. */
    private final TreeMap<String, byte[]> values = new TreeMap<>();

    private final TreeSet<String> undecided = new TreeSet<>();

    QuorumRead(Look scan, int majority, long sentNanos, long deadline, SharedRegisters.Read then) {
        this.scan = scan;
        this.majority = majority;
        this.sentNanos = sentNanos;
        this.deadline = deadline;
        this.then = then;
    }

    /** Records an acceptor's response, which replaces any earlier one. */
    void take(int node, Seen seen) {
        answers.put(node, seen.copies());
        if (!hasQuorum()) {
            return;
        }
        undecided.clear();
        List<List<Copy>> lists = new ArrayList<>(answers.values());
        int[] next = new int[lists.size()];
        Copy[] copies = new Copy[lists.size()];
        for (String key = smallest(lists, next); key != null; key = smallest(lists, next)) {
            for (int i = 0; i < copies.length; i++) {
                List<Copy> list = lists.get(i);
                copies[i] = next[i] < list.size() && list.get(next[i]).key().equals(key) ? list.get(next[i]++) : NONE;
            }
            compare(key, copies);
        }
    }

    /** The smallest unprocessed key in the responses, or null if none is left. */
    private static @Nullable String smallest(List<List<Copy>> lists, int[] next) {
        String smallest = null;
        for (int i = 0; i < next.length; i++) {
            if (next[i] < lists.get(i).size()) {
                String key = lists.get(i).get(next[i]).key();
                smallest = smallest == null || key.compareTo(smallest) < 0 ? key : smallest;
            }
        }
        return smallest;
    }

    /** Decides the key if a majority of the acceptors report the same ballot. */
    private void compare(String key, Copy[] copies) {
        for (int i = majority - 1; i < copies.length; i++) {
            int same = 1;
            for (int before = 0; before < i; before++) {
                same += copies[before].accepted().equals(copies[i].accepted()) ? 1 : 0;
            }
            if (same == majority) {
                values.putIfAbsent(key, copies[i].value());
                return;
            }
        }
        if (!values.containsKey(key)) {
            undecided.add(key);
        }
    }

    /** Whether a majority answered. */
    boolean hasQuorum() {
        return answers.size() >= majority;
    }

    boolean allReplied(int acceptors) {
        return answers.size() == acceptors;
    }

    SortedSet<String> undecided() {
        return undecided;
    }

    void decide(String key, byte[] value) {
        values.put(key, value);
        undecided.remove(key);
    }

    boolean decided() {
        return hasQuorum() && undecided.isEmpty();
    }

    void finish() {
        values.values().removeIf(value -> value.length == 0);
        then.values(values);
    }
}
