package dev.faultline.checkers.verdict;

import dev.faultline.checkers.history.History;
import java.util.Optional;

/**
 * An optional interface for a {@link Checker} that can determine which acknowledged mutations were lost, as a set
 * checker can from the elements. A run attributes these losses to its faults and compares them with its objectives.
 */
@FunctionalInterface
public interface TellsLosses {

    /**
     * Returns empty if the history does not show losses, for example when nothing was acknowledged or there was no
     * final read.
     */
    Optional<Losses> losses(History history);

    /**
     * Returns a checker whose verdict is valid unless a mutation was lost.
     *
     * @param name the checker's name in findings: lower case, with hyphens
     * @param claim what a valid verdict shows, as in {@link Checker#claim}
     */
    static Checker checker(String name, String claim, TellsLosses source) {
        return new LossChecker(name, claim, source);
    }
}
