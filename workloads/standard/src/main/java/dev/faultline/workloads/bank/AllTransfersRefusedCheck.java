package dev.faultline.workloads.bank;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Unknown;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds a bank that has stopped working, but answers every transfer with "not enough money". Such an answer counts as
 * service and keeps all balances right, so no other check notices it.
 */
final class AllTransfersRefusedCheck {
    /** A correct bank may refuse a few, for example while money from a transfer of unknown outcome is on its way. */
    private static final int SUSPICIOUS = 5;

    private AllTransfersRefusedCheck() {}

    /** UNKNOWN if transfers after the last successful one were refused, although all reads since then show the money. */
    static Finding check(History history, Finding found) {
        int lastSuccess = history.ok("transfer").stream()
                .mapToInt(Operation::completedRank)
                .max()
                .orElse(-1);
        List<Operation> later = history.operations().stream()
                .filter(call -> call.invokedRank() > lastSuccess)
                .toList();
        Map<String, Long> lowest = new HashMap<>();
        later.stream()
                .filter(call -> call.isOk() && call.function().equals("read"))
                .forEach(read -> Bank.balances(read.result())
                        .forEach((account, money) -> lowest.merge(account, money, Math::min)));
        long refused = later.stream()
                .filter(call -> call.function().equals("transfer")
                        && call.outcome() == Outcome.FAIL
                        && Bank.TOO_LITTLE.equals(call.error()))
                .map(call -> Bank.move(call.argument()))
                .filter(move -> lowest.getOrDefault(Integer.toString(move.from()), 0L) >= move.amount())
                .count();
        return refused < SUSPICIOUS
                ? found
                : new Finding(
                        found.checker(),
                        Unknown.Kind.NOTHING_TESTED.because("the bank has stopped accepting transfers: it refused "
                                + refused + " for lack of money that its reads show, and none succeeded afterwards"),
                        found.details());
    }
}
