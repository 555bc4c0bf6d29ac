package dev.faultline.checkers.txn;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The invariants that every read of a bank must satisfy.
 *
 * @param accounts all accounts
 * @param total the sum of their balances
 * @param known whether the user specified the accounts; if not, they may appear and disappear
 * @param overdrafts whether a balance may be negative
 */
record BankInvariants(Set<@Nullable Object> accounts, long total, boolean known, boolean overdrafts) {

    /** Creates the invariants for accounts that are numbered from 0 and have the same initial balance. */
    static BankInvariants numbered(long accounts, long balance, boolean overdrafts) {
        Set<@Nullable Object> numbers =
                LongStream.range(0, accounts).boxed().collect(java.util.stream.Collectors.toSet());
        return new BankInvariants(numbers, Math.multiplyExact(accounts, balance), true, overdrafts);
    }

    List<@Nullable Object> missing(Map<@Nullable Object, Long> balances) {
        return !known
                        || (balances.size() == accounts.size()
                                && balances.keySet().containsAll(accounts))
                ? List.of()
                : without(accounts, balances.keySet());
    }

    List<@Nullable Object> unexpected(Map<@Nullable Object, Long> balances) {
        return !known || accounts.containsAll(balances.keySet()) ? List.of() : without(balances.keySet(), accounts);
    }

    private static List<@Nullable Object> without(
            Collection<@Nullable Object> all, Collection<@Nullable Object> others) {
        return all.stream()
                .filter(account -> !others.contains(account))
                .sorted(BankRead.ACCOUNTS)
                .toList();
    }
}
