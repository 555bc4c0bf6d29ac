package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Witness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A counterexample to k-atomicity. It shows a read that returned a value although newer ones were visible or, if the
 * order of two values is unknown, a value that was read both before and after the other.
 *
 * @param versions the smallest k that explains the reads
 * @param allowed the largest k that is allowed
 * @param old the value that was returned too late
 * @param newer the values that were visible before that read, earliest first
 * @param certain whether those values are known to be newer
 */
record KAtomicityWitness(
        String key,
        KAtomicityBounds versions,
        int allowed,
        ValueClusters clusters,
        int old,
        List<Integer> newer,
        boolean certain)
        implements Witness {
    /** The maximum number of a chunk's values to compare. */
    private static final int COMPARED_MAX = 1_000;

    private static final int SHOWN_MAX = 4;

    static KAtomicityWitness of(
            String key, KAtomicityBounds versions, int allowed, ValueClusters clusters, int[] chunk) {
        int[] compared = Arrays.copyOf(chunk, Math.min(chunk.length, COMPARED_MAX));
        int old = compared[0];
        List<Integer> newer = List.of();
        for (int value : compared) {
            List<Integer> after = Arrays.stream(compared)
                    .filter(other -> clusters.begun[other] > clusters.there[value]
                            && clusters.there[other] < clusters.needed[value])
                    .boxed()
                    .toList();
            if (after.size() > newer.size()) {
                old = value;
                newer = after;
            }
        }
        if (!newer.isEmpty()) {
            return new KAtomicityWitness(key, versions, allowed, clusters, old, newer, true);
        }
        int first = old;
        List<Integer> within = Arrays.stream(compared)
                .filter(other -> other != first && clusters.there[other] < clusters.needed[first])
                .boxed()
                .toList();
        return new KAtomicityWitness(key, versions, allowed, clusters, old, within, false);
    }

    private String shown(int value) {
        return Edn.print(clusters.operations.valueTable().get(value));
    }

    private @Nullable Operation operation(int number) {
        return number == ValueClusters.NONE ? null : clusters.operations.operation(number);
    }

    private Operation lateRead() {
        return clusters.operations.operation(clusters.neededBy[old]);
    }

    @Override
    public String summary() {
        String found = WitnessPhrases.who(lateRead()) + " read " + shown(old);
        String others = WitnessPhrases.list(
                newer.stream().limit(SHOWN_MAX).map(this::shown).toList());
        return WitnessPhrases.ofKey(key) + found
                + (certain
                        ? ", although newer values had been visible: " + others
                        : " after " + others
                                + " had been visible, although they were written concurrently and each was read after the other")
                + "; a read may return " + latest(allowed) + ", but this needs " + latest(versions.least())
                + (versions.most() > versions.least() ? " or more" : "");
    }

    private static String latest(int values) {
        return values == 1 ? "only the latest value" : "one of the latest " + values;
    }

    @Override
    public List<String> story() {
        List<String> lines = new ArrayList<>();
        lines.add(presence(old));
        newer.stream().limit(SHOWN_MAX).map(this::presence).forEach(lines::add);
        lines.add("after that " + WitnessPhrases.who(lateRead()) + " began a read"
                + WitnessPhrases.at(lateRead().invokedAt()) + ", which returned " + shown(old));
        if (!certain) {
            newer.stream()
                    .filter(value -> clusters.isForward(value))
                    .limit(1)
                    .map(value -> clusters.operations.operation(clusters.neededBy[value]))
                    .forEach(read -> lines.add("and " + WitnessPhrases.who(read) + " began a read"
                            + WitnessPhrases.at(read.invokedAt()) + ", which returned " + Edn.print(read.value())));
        }
        return lines;
    }

    private String presence(int value) {
        Operation by = operation(clusters.thereBy[value]);
        if (by == null) {
            return shown(value) + " was the initial value";
        }
        return shown(value) + " was already visible once " + WitnessPhrases.who(by)
                + (by.function().equals("read") ? " had read it" : " had written it")
                + WitnessPhrases.at(by.completedAt());
    }

    @Override
    public List<Cited> cited() {
        List<Cited> cited = new ArrayList<>();
        cited.add(Cited.culprit(lateRead(), "returned an old value"));
        for (int value : newer.subList(0, Math.min(newer.size(), SHOWN_MAX))) {
            Operation by = operation(clusters.thereBy[value]);
            if (by != null) {
                cited.add(Cited.context(by, "shows that " + shown(value) + " was visible earlier"));
            }
        }
        return cited;
    }

    @Override
    public Map<String, Object> toData() {
        Map<String, Object> data = new LinkedHashMap<>();
        if (!key.isEmpty()) {
            data.put("key", key);
        }
        data.put("versionsAtLeast", versions.least());
        data.put("versionsAtMost", versions.most());
        data.put("allowed", allowed);
        data.put("read", lateRead().toString());
        data.put("newer", newer.stream().limit(SHOWN_MAX).map(this::shown).toList());
        return data;
    }

    @Override
    public String toString() {
        return summary() + story().stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }
}
