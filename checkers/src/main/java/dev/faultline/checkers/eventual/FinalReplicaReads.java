package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.CasRegister;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The writes of one key, and the reads that each replica served after the history became {@linkplain QuiescencePoint quiescent}. */
final class FinalReplicaReads {
    private final String key;
    private final CasRegister register;
    private final QuiescencePoint quiet;

    /** By replica: its final reads, by invocation. */
    private final Map<String, List<Operation>> reads = new TreeMap<>();

    /** The reads of processes that crashed later, whose final value is therefore unknown. */
    private final Map<String, List<Operation>> abandoned = new TreeMap<>();

    /** By value: the write of it that may have taken effect last. */
    private final Map<@Nullable Object, Operation> writes = new HashMap<>();

    /** The acknowledged write that began last. */
    private @Nullable Operation newest;

    private @Nullable ConvergenceViolation breach;

    private FinalReplicaReads(String key, CasRegister register, QuiescencePoint quiet) {
        this.key = key;
        this.register = register;
        this.quiet = quiet;
    }

    /**
     * Collects and checks the operations of one key.
     *
     * @param settling the nanoseconds that replicas get to converge after the last write or fault
     */
    static FinalReplicaReads of(
            String key, List<Operation> operations, CasRegister register, QuiescencePoint quiet, long settling) {
        FinalReplicaReads answers = new FinalReplicaReads(key, register, quiet);
        for (Operation operation : operations) {
            Access access = register.access(operation);
            if (access.puts()) {
                answers.wrote(operation, access.put());
            } else if (access.needs()
                    && operation.isOk()
                    && operation.invokedRank() > quiet.rank()
                    && (settling == 0 || operation.invokedAt() >= quiet.nanos() + settling)) {
                answers.read(operation);
            }
        }
        answers.breach = answers.decide();
        return answers;
    }

    private void wrote(Operation write, @Nullable Object value) {
        writes.merge(value, write, (a, b) -> b.completedRank() >= a.completedRank() ? b : a);
        if (write.isOk()) {
            newest = write;
        }
    }

    private void read(Operation read) {
        boolean known = read.node() != null || !quiet.crashed().contains(read.process());
        (known ? reads : abandoned)
                .computeIfAbsent(replica(read), replica -> new ArrayList<>())
                .add(read);
    }

    /** The node that served the read or, if none was recorded, the reading process. */
    static String replica(Operation read) {
        String node = read.node();
        return node == null ? "process " + read.process() : node;
    }

    private @Nullable ConvergenceViolation decide() {
        Set<@Nullable Object> values = new LinkedHashSet<>(replicasByValue().keySet());
        if (values.stream().anyMatch(value -> !isWritten(value))) {
            return ConvergenceViolation.UNWRITTEN;
        }
        if (values.size() > 1) {
            return ConvergenceViolation.DIFFERENT;
        }
        return values.stream().allMatch(this::mayBeLast) ? null : ConvergenceViolation.LOST;
    }

    /** Whether the value is the initial one, or was written by a call that did not fail. */
    boolean isWritten(@Nullable Object value) {
        return writes.containsKey(value) || Objects.equals(value, register.value());
    }

    /** Whether no acknowledged write began after all writes of the value had ended. */
    boolean mayBeLast(@Nullable Object value) {
        Operation write = writes.get(value);
        return newest == null || (write != null && write.completedRank() > newest.invokedRank());
    }

    /**
     * Whether writes of unknown outcome that took effect between the last reads can explain their differences. For any
     * two reads that differ, the later one must have returned such a write's value, or either one if they overlap.
     */
    boolean mayHaveChanged() {
        List<Operation> last = last();
        for (Operation one : last) {
            for (Operation other : last) {
                if (Objects.equals(one.value(), other.value())) {
                    continue;
                }
                boolean before = one.completedRank() < other.invokedRank();
                boolean overlap = !before && other.completedRank() >= one.invokedRank();
                if ((before && !isOpen(other)) || (overlap && !isOpen(one) && !isOpen(other))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean isOpen(Operation read) {
        Operation write = writes.get(read.value());
        return write != null && write.completedRank() == Operation.NEVER;
    }

    /** The last read of each replica. */
    List<Operation> last() {
        return reads.values().stream().map(FinalReplicaReads::last).toList();
    }

    private static Operation last(List<Operation> operations) {
        return operations.get(operations.size() - 1);
    }

    /** The replicas, grouped by their final value. */
    Map<@Nullable Object, List<String>> replicasByValue() {
        Map<@Nullable Object, List<String>> replicas = new LinkedHashMap<>();
        last().forEach(read -> replicas.computeIfAbsent(read.value(), value -> new ArrayList<>())
                .add(replica(read)));
        return replicas;
    }

    /**
     * Why a key without a violation is still undecided. The string is empty if it converged or was never written.
     *
     * @param nodes all recorded nodes that clients sent requests to
     */
    String undecided(Set<String> nodes) {
        if (!isWritten()) {
            return "";
        }
        Set<String> silent = new TreeSet<>(nodes);
        silent.removeAll(reads.keySet());
        if (reads.size() < 2) {
            return "fewer than two replicas answered a read after the last write and the last fault"
                    + (reads.isEmpty() ? "" : ": only " + String.join("", reads.keySet()));
        }
        if (!silent.isEmpty()) {
            return "no answer from " + WitnessPhrases.list(List.copyOf(silent))
                    + " to a read after the last write and the last fault";
        }
        Object agreed = last().get(0).value();
        return abandoned.values().stream()
                .map(FinalReplicaReads::last)
                .filter(read -> !Objects.equals(read.value(), agreed))
                .findFirst()
                .map(read -> replica(read) + " read " + Edn.print(read.value())
                        + " and crashed later, while others read " + Edn.print(agreed))
                .orElse("");
    }

    /** The time from the last write or fault until every replica had settled on the final value. */
    OptionalLong agreedBy() {
        if (breach != null || reads.size() < 2) {
            return OptionalLong.empty();
        }
        long latest = -1;
        for (List<Operation> ofReplica : reads.values()) {
            int from = ofReplica.size() - 1;
            Object agreed = ofReplica.get(from).value();
            while (from > 0 && Objects.equals(ofReplica.get(from - 1).value(), agreed)) {
                from--;
            }
            latest = Math.max(latest, ofReplica.get(from).completedAt());
        }
        return sinceQuiet(latest);
    }

    /** The time from the last write or fault to the start of the last read that differed from the final value. */
    OptionalLong differedUntil() {
        if (breach != null || reads.isEmpty()) {
            return OptionalLong.empty();
        }
        Object agreed = last().get(0).value();
        return sinceQuiet(reads.values().stream()
                .flatMap(List::stream)
                .filter(read -> !Objects.equals(read.value(), agreed))
                .mapToLong(Operation::invokedAt)
                .max()
                .orElse(-1));
    }

    private OptionalLong sinceQuiet(long nanos) {
        return nanos < 0 || quiet.nanos() < 0 ? OptionalLong.empty() : OptionalLong.of(nanos - quiet.nanos());
    }

    /** The key as EDN, or an empty string if the history has a single object. */
    String key() {
        return key;
    }

    @Nullable
    ConvergenceViolation breach() {
        return breach;
    }

    boolean isWritten() {
        return !writes.isEmpty();
    }

    int readCount() {
        return reads.values().stream().mapToInt(List::size).sum();
    }

    /** The write of the value that may have taken effect last; null for the initial value. */
    @Nullable
    Operation writeOf(@Nullable Object value) {
        return writes.get(value);
    }

    /** The acknowledged write that began last. */
    @Nullable
    Operation newest() {
        return newest;
    }

    @Nullable
    Object valueOf(Operation write) {
        return register.access(write).put();
    }
}
