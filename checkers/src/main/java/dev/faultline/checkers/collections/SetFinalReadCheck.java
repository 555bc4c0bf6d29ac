package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntList;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import it.unimi.dsi.fastutil.ints.IntSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Checks the reads at the end of a set's history. One read of an element does not show that it reached all nodes, so
 * this class looks for each stale element in three groups of reads:
 *
 * <ul>
 *   <li><em>Final</em> reads are marked {@code :final? true}, which means that the system had time to settle. If none
 *       is marked and {@code unmarkedAreFinal} is set, they are those begun after the last add was acknowledged.
 *   <li><em>Last</em> reads are those after whose completion no read began. Any of them may have taken effect last. If
 *       that read lacks an element, the element is lost; otherwise it was only late.
 *   <li>Each reader's <em>latest</em> read counts if it began after the last add was acknowledged. An element that it
 *       lacks is known to have reached others later, but not this reader. A reader is a node, or a process if the node
 *       was not recorded.
 * </ul>
 *
 * <p>A group is a list of operation numbers, latest invocation first. Checking it takes time linear in the size of its
 * reads.
 */
final class SetFinalReadCheck {
    private static final String MARK = "final?";

    private final ElementTimelines set;
    private final IntList stale;
    private final boolean unmarkedAreFinal;
    private final int lastAcknowledged;
    private final IntList finalReads;

    /** The readers whose final reads were all unsuccessful, each mapped to whether it is a node. */
    private final Map<String, Boolean> failedReaders = new TreeMap<>();

    private final MissingElements missing;
    private final MissingElements undecided;

    /**
     * Finds the groups of reads, and the elements that they lack.
     *
     * @param stale the stale elements; apart from lost ones, only these can be missing from a read
     * @param unmarkedAreFinal whether unmarked reads count as final if no read is marked
     */
    SetFinalReadCheck(History history, ElementTimelines set, IntList stale, boolean unmarkedAreFinal) {
        this.set = set;
        this.stale = stale;
        this.unmarkedAreFinal = unmarkedAreFinal;
        Operations all = history.columnsWithFailed();
        int readFunction = all.functionTable().indexOf("read");
        this.lastAcknowledged = IntStream.range(0, all.size())
                .filter(op -> all.functions()[op] != readFunction && all.ok()[op])
                .map(op -> all.completed()[op])
                .max()
                .orElse(-1);
        List<Operation> invoked = invokedFinalReads(history, all, readFunction);
        IntSet ranks = new IntOpenHashSet();
        for (Operation read : invoked) {
            ranks.add(read.invokedRank());
            failedReaders.put(IncompleteReaders.reader(read), read.node() != null);
        }
        this.finalReads = reads(read -> ranks.contains(set.invoked(read)));
        finalReads.forEach(read -> failedReaders.remove(IncompleteReaders.reader(set.outline(read))));
        this.missing = new MissingElements(set, finalReads, stale);
        this.undecided = new MissingElements(set, lastCandidates(), stale);
    }

    /** The final reads that were invoked, with any outcome. */
    private List<Operation> invokedFinalReads(History history, Operations all, int read) {
        List<Operation> marked = select(
                all,
                op -> all.functions()[op] == read
                        && (isMarked(history, all.invoked()[op])
                                || (all.ok()[op] && isMarked(history, all.completed()[op]))));
        return unmarkedAreFinal && marked.isEmpty()
                ? select(all, op -> all.functions()[op] == read && all.invoked()[op] > lastAcknowledged)
                : marked;
    }

    private static List<Operation> select(Operations all, IntPredicate filter) {
        return IntStream.range(0, all.size())
                .filter(filter)
                .mapToObj(all::operation)
                .toList();
    }

    static boolean isMarked(History history, int rank) {
        return Boolean.TRUE.equals(history.extra(rank, MARK));
    }

    private IntList reads(IntPredicate filter) {
        return IntArrayList.toList(set.latestFirst().filter(filter));
    }

    /** The last reads, except for a slow read that the final reads or another read of the same reader overtook. */
    private IntList lastCandidates() {
        int lastBegun = set.latestFirst().map(set::invoked).findFirst().orElse(-1);
        int firstFinal = finalReads.isEmpty() ? -1 : set.invoked(finalReads.getInt(finalReads.size() - 1));
        IntList open = reads(read -> set.completed(read) > lastBegun && set.invoked(read) >= firstFinal);
        int firstOpen = open.isEmpty() ? lastBegun : set.invoked(open.getInt(open.size() - 1));
        Map<String, Integer> firstEnded = new HashMap<>();
        IntList last = new IntArrayList();
        for (int read : reads(one -> set.invoked(one) >= firstOpen)) {
            int ended = set.completed(read);
            boolean overtaken = firstEnded.merge(IncompleteReaders.reader(set.outline(read)), ended, Math::min) < ended;
            if (ended > lastBegun && !overtaken) {
                last.add(read);
            }
        }
        return last;
    }

    private IntList latestOfEachReader(IntList group) {
        Set<String> readers = new HashSet<>();
        IntList latest = new IntArrayList();
        for (int read : group) {
            if (readers.add(IncompleteReaders.reader(set.outline(read)))) {
                latest.add(read);
            }
        }
        return latest;
    }

    /** The number of successful final reads. */
    int size() {
        return finalReads.size();
    }

    /** What final reads lack. */
    MissingElements missing() {
        return missing;
    }

    /** The elements that some reader still lacked in the latest of its final reads. */
    IntList absent() {
        return new MissingElements(set, latestOfEachReader(finalReads), missing.elements()).elements();
    }

    /** Why the verdict is UNKNOWN although no violation was found. */
    Optional<String> whyUnknown() {
        if (!undecided.elements().isEmpty()) {
            return Optional.of("the last reads overlap and differ, so their order decides whether " + undecided.which()
                    + (undecided.elements().size() == 1 ? " is" : " are") + " lost or late: " + undecided.first()
                    + "; end the history with reads marked :final? true, after the system has settled"
                    + (unmarkedAreFinal || !finalReads.isEmpty()
                            ? ""
                            : ", or set final-reads=every if it had already settled"));
        }
        if (unmarkedAreFinal && finalReads.isEmpty()) {
            return Optional.of("no final read was answered");
        }
        // A process whose read got no response may have retried under another number.
        return unmarkedAreFinal && failedReaders.containsValue(true) ? Optional.of(noReplyMessage()) : Optional.empty();
    }

    /** A caveat to report with a VALID verdict. */
    Optional<String> remark() {
        if (!failedReaders.isEmpty()) {
            return Optional.of(noReplyMessage());
        }
        IntList latest = latestOfEachReader(
                finalReads.isEmpty() ? reads(read -> set.invoked(read) > lastAcknowledged) : finalReads);
        MissingElements behind = new MissingElements(set, latest, stale);
        return behind.elements().isEmpty()
                ? divergence(latest)
                : Optional.of("final reads differ in " + behind.which() + ": " + behind.first()
                        + " and did not read again; that is allowed here, as a node may be behind and no read is marked"
                        + " :final? true");
    }

    /** Elements of unknown outcome that only some of these reads have. One round of reads cannot tell a late one from divergence. */
    private Optional<String> divergence(IntList latest) {
        int[] holders = new int[set.size()];
        latest.forEach(read -> set.held(read).distinct().forEach(element -> holders[element]++));
        IntList some = IntArrayList.toList(IntStream.range(0, holders.length)
                .filter(element -> !set.isAcknowledged(element) && holders[element] > 0)
                .filter(element -> holders[element] < latest.size()));
        if (some.isEmpty()) {
            return Optional.empty();
        }
        int element = some.getInt(0);
        Map<Boolean, Integer> byHolding = new HashMap<>();
        latest.forEach(read -> byHolding.put(set.held(read).anyMatch(held -> held == element), read));
        return Optional.of("final reads differ in " + ExplanationFormat.count(some.size(), "element", "elements") + " ("
                + RangeFormat.of(set.elements(some)) + ") of unknown outcome: "
                + ExplanationFormat.who(set.outline(byHolding.getOrDefault(true, -1))) + " read "
                + Edn.print(set.element(element))
                + " and " + ExplanationFormat.who(set.outline(byHolding.getOrDefault(false, -1)))
                + " did not; the adds may have taken effect late, or the replicas have diverged, which another round of"
                + " reads would show");
    }

    private String noReplyMessage() {
        return "no final read of " + String.join(", ", failedReaders.keySet())
                + " was answered, so elements may be missing there";
    }
}
