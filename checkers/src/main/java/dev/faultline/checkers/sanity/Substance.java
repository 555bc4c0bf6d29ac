package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.TellsVacuity;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns a vacuous VALID into UNKNOWN: a history is reported as VALID only if it could have been INVALID.
 *
 * <p>A checker by itself gives the mathematical answer, by which an empty history is linearizable. A user who reads
 * "valid" assumes that the system was tested. All code that shows a verdict to a user therefore calls this class
 * instead of the checker.
 */
public final class Substance {
    private static final Set<String> WRITES = Set.of("write", "put", "append");

    private Substance() {}

    /** Returns the checker's finding, but UNKNOWN with a reason in place of a VALID that proves nothing. */
    public static Finding find(Checker checker, History history) {
        Finding finding = checker.find(history);
        if (!(finding.verdict() instanceof Valid)) {
            return finding;
        }
        return whatIsMissing(checker, history)
                .map(cause ->
                        new Finding(finding.checker(), Unknown.Kind.NOTHING_TESTED.because(cause), finding.details()))
                .orElse(finding);
    }

    /** The verdict of {@link #find}. */
    public static Verdict check(Checker checker, History history) {
        return find(checker, history).verdict();
    }

    private static Optional<String> whatIsMissing(Checker checker, History history) {
        if (history.operations().isEmpty()) {
            return Optional.of(withoutOperations(history));
        }
        if (history.judged().stream().noneMatch(Operation::isOk)) {
            return Optional.of(withoutSuccess(history));
        }
        if (storedNothing(history)) {
            return Optional.of(
                    "nothing was stored, so nothing was tested: no write succeeded, and every read found no value");
        }
        return checker instanceof TellsVacuity source ? source.vacuity(history) : Optional.empty();
    }

    /**
     * Whether no write succeeded and every read found no value. Such reads may count as observations for the model, but
     * a store that accepted no write was still not tested.
     */
    private static boolean storedNothing(History history) {
        AbsentReads plain = new AbsentReads(history, false);
        AbsentReads keyed = new AbsentReads(history, true);
        boolean observed = history.origin().nilIsAbsent();
        return history.operations().stream()
                        .filter(Operation::isOk)
                        .allMatch(call -> (observed
                                        ? AbsentReads.isRead(call.function())
                                        : call.function().equals("get"))
                                && (plain.isNil(call.result()) || keyed.isNil(call.result())))
                && history.operations().stream().anyMatch(call -> WRITES.contains(call.function()));
    }

    private static String withoutOperations(History history) {
        if (history.size() == 0) {
            return "the history has no operations, so nothing was tested";
        }
        String others = history.events().stream()
                .map(Event::process)
                .distinct()
                .limit(5)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return "the history has no client operations, so nothing was tested: all events belong to " + others
                + ", which does not count as a client";
    }

    private static String withoutSuccess(History history) {
        Map<Outcome, Long> counts = history.operations().stream()
                .collect(Collectors.groupingBy(Operation::outcome, TreeMap::new, Collectors.counting()));
        long failed = counts.getOrDefault(Outcome.FAIL, 0L);
        long unknown = counts.getOrDefault(Outcome.INFO, 0L);
        return String.format(
                Locale.ROOT,
                "no operation succeeded, so nothing was tested: %s",
                failed == 0
                        ? "all " + unknown + " had an unknown outcome"
                        : unknown == 0
                                ? "all " + failed + " failed"
                                : failed + " failed, and " + unknown + " had an unknown outcome");
    }
}
