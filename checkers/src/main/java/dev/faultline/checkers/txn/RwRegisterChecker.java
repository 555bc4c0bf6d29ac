package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.verdict.Finding;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the isolation of transactions that write unique values to registers and read them:
 * {@code [[:w x 1] [:r y nil]]}. An INVALID verdict names the anomalies that the level forbids, as Adya and Elle do:
 * {@code internal}, {@code G1a}, {@code G1b}, {@code thin-air}, {@code lost-update}, {@code cyclic-versions}, and
 * cycles from {@code G1c} to {@code G2-item}. The default level is serializable, which requires neither real-time order
 * nor the order of each process.
 *
 * <p>Reads do not reveal the order of a register's writes. VALID means that the checker found an order that satisfies
 * the level, INVALID that none exists, and UNKNOWN that it could show neither within its budget.
 */
public final class RwRegisterChecker extends IsolationChecker {
    private final @Nullable Object initial;
    private final Set<KeyOrder> keyOrders;

    public RwRegisterChecker() {
        this(Isolation.SERIALIZABLE, null, Set.of());
    }

    private RwRegisterChecker(Isolation level, @Nullable Object initial, Set<KeyOrder> keyOrders) {
        super("rw-register", level);
        this.keyOrders = keyOrders;
        this.initial = initial;
    }

    /** Returns a checker for the given isolation level. */
    public RwRegisterChecker at(Isolation other) {
        return new RwRegisterChecker(other, initial, keyOrders);
    }

    /**
     * Returns a checker for registers that all begin with this value instead of nil. A read of nil is then a
     * {@code thin-air} read. The verdict is UNKNOWN if a register is both written with this value and read as it.
     */
    public RwRegisterChecker initial(@Nullable Object value) {
        return new RwRegisterChecker(level(), value, keyOrders);
    }

    /**
     * Returns a checker that also assumes this order of each register's versions, in addition to earlier assumptions.
     * Only orders of the writes that agree with it count; where there is none at all, every level reports
     * {@code cyclic-versions}.
     */
    public RwRegisterChecker assuming(KeyOrder order) {
        Set<KeyOrder> more = EnumSet.of(order);
        more.addAll(keyOrders);
        return new RwRegisterChecker(level(), initial, more);
    }

    @Override
    Finding analyze(History history) {
        RegisterReadsFrom registers = new RegisterReadsFrom(Transactions.ofRegisters(history, initial));
        return new IsolationFindingBuilder(
                        level(), RegisterReadAnomalies.of(registers), new RegisterLevelDecider(registers, keyOrders))
                .find(name(), registers.answered());
    }
}
