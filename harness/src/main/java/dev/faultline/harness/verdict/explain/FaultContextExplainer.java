package dev.faultline.harness.verdict.explain;

import dev.faultline.checkers.finding.Evidence;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.picture.WitnessToEvidence;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.store.Clause.Role;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Extends a checker's explanation with facts that it cannot know: which faults were active during the violating
 * operations. It blames none of them; that is left to the diagnosis.
 */
final class FaultContextExplainer {
    private final Witness witness;
    private final List<Window> windows;
    private final List<Operation> culprits;

    FaultContextExplainer(Witness witness, FaultsRecord faults) {
        this.witness = witness;
        this.windows = faults.faults();
        this.culprits = witness.cited().stream()
                .filter(Cited::culprit)
                .map(Cited::operation)
                .toList();
    }

    static String sentence(Witness witness) {
        return TerminalSanitizer.line(witness.summary());
    }

    /**
     * Returns the checker's sentences, one for each fault that was active during a violating operation, and one for the
     * violating operations outside faults.
     */
    List<Clause> rest() {
        List<Clause> lines = new ArrayList<>(witness.story().stream()
                .map(TerminalSanitizer::line)
                .map(LinearizabilityExplainer::step)
                .toList());
        for (Window window : windows) {
            List<Operation> within = culprits.stream()
                    .filter(culprit -> LinearizabilityExplainer.inForce(window, culprit))
                    .toList();
            if (!within.isEmpty()) {
                lines.add(
                        culprits.size() == 1
                                ? LinearizabilityExplainer.during(window, within.get(0))
                                : during(window, within));
            }
        }
        // A fault can destroy or repeat what was acknowledged before it, so a quiet time says nothing about such a
        // write. It is only named to account for the rest, after the sentences about those that met a fault.
        boolean readLater = witness.cited().stream().anyMatch(one -> one.culprit() && !one.wrong())
                || WitnessToEvidence.of(witness).stream().anyMatch(Evidence.Duplicated.class::isInstance);
        boolean someMetFaults = lines.size() > witness.story().size();
        if (!readLater || someMetFaults) {
            undisturbed().ifPresent(line -> lines.add(Role.REMARK.clause("no active fault", line)));
        }
        return lines;
    }

    private Clause during(Window window, List<Operation> within) {
        long proved = within.stream()
                .filter(culprit -> LinearizabilityExplainer.proved(window, culprit))
                .count();
        String sentence = LinearizabilityExplainer.inForce(window, "") + ", while " + within.size() + " of these "
                + culprits.size() + " operations were running; the fault is ";
        if (proved == 0) {
            return LinearizabilityExplainer.onFault(sentence + "not proved for those times", null);
        }
        String times = proved == within.size() ? "those times" : proved + " of them";
        return LinearizabilityExplainer.onFault(sentence + "proved for " + times, window.proof());
    }

    /** Names the preceding fault, because a fault can still have effects after its heal. */
    private Optional<String> undisturbed() {
        List<Operation> free = culprits.stream()
                .filter(culprit ->
                        windows.stream().noneMatch(window -> LinearizabilityExplainer.inForce(window, culprit)))
                .sorted(Comparator.comparingLong(Operation::invokedAt))
                .toList();
        if (free.isEmpty() || windows.isEmpty()) {
            return Optional.empty();
        }
        long first = free.get(0).invokedAt();
        Optional<Window> previous = windows.stream()
                .filter(window -> healed(window) <= first)
                .reduce((earlier, later) -> healed(later) >= healed(earlier) ? later : earlier);
        return Optional.of(previous.filter(window -> window.has(FaultEffect.LEAVES_CHANGES))
                .map(window -> afterChange(window, free.size()))
                .orElseGet(() -> withoutFault(free.size())
                        + previous.map(window -> afterHeal(window, free.size(), first))
                                .orElse("")));
    }

    private String withoutFault(int free) {
        return culprits.size() == 1
                ? "no fault was active at that time"
                : "no fault was active during " + (free == culprits.size() ? "any" : free) + " of these "
                        + culprits.size() + " operations";
    }

    private static String afterHeal(Window window, int free, long first) {
        return (free == 1 ? ", at " : ", the first at ") + LinearizabilityExplainer.seconds(first) + " s, after "
                + window.name() + " (" + window.summary() + ") had been healed at "
                + LinearizabilityExplainer.seconds(healed(window)) + " s";
    }

    private String afterChange(Window window, int free) {
        return (culprits.size() == 1 ? "that was" : free + " of these " + culprits.size() + " operations came")
                + " after " + window.name() + " (" + window.summary() + "), which had ended at "
                + LinearizabilityExplainer.seconds(healed(window)) + " s; its changes may remain";
    }

    /** The end of the heal, or the largest time if the fault was never healed. */
    private static long healed(Window window) {
        Long at = window.healEnd();
        return at == null ? Long.MAX_VALUE : at;
    }
}
