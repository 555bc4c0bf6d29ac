package dev.faultline.checkers.internal;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.TellsVacuity;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * A checker with further checks for the histories that it finds valid. Whatever the base checker rejects stays
 * rejected, so a check during the run can use the base checker alone.
 *
 * @param further takes the history and the valid finding of the base checker, and returns the final finding
 * @param evidence finds vacuous histories that the base checker does not recognize
 */
public record ChainedChecker(Checker base, BiFunction<History, Finding, Finding> further, TellsVacuity evidence)
        implements Checker, TellsVacuity {

    /**
     * A checker by which a history is vacuous unless some successful operation shows that data was stored.
     *
     * @param lack what to say if none does
     */
    public static ChainedChecker needing(Checker base, Predicate<Operation> showsData, String lack) {
        return new ChainedChecker(
                base,
                (history, found) -> found,
                history -> history.judged().stream().filter(Operation::isOk).anyMatch(showsData)
                        ? Optional.empty()
                        : Optional.of(lack + ", so the history does not show that anything was stored"));
    }

    /** The same checker with this further check. */
    public ChainedChecker then(BiFunction<History, Finding, Finding> check) {
        return new ChainedChecker(base, check, evidence);
    }

    @Override
    public String name() {
        return base.name();
    }

    @Override
    public String claim() {
        return base.claim();
    }

    @Override
    public Verdict check(History history) {
        return extended(history, new Finding(name(), base.check(history), Map.of()))
                .verdict();
    }

    @Override
    public Finding find(History history) {
        return extended(history, base.find(history));
    }

    private Finding extended(History history, Finding found) {
        return found.verdict() instanceof Valid ? further.apply(history, found) : found;
    }

    @Override
    public Optional<String> vacuity(History history) {
        Optional<String> ofBase = base instanceof TellsVacuity source ? source.vacuity(history) : Optional.empty();
        return ofBase.or(() -> evidence.vacuity(history));
    }
}
