package dev.faultline.checkers.session;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.Budget;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Register;
import dev.faultline.checkers.txn.CausalTransactions;
import dev.faultline.checkers.txn.Isolation;
import dev.faultline.checkers.txn.RwRegisterChecker;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.TellsVacuity;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that registers are causally consistent, at one level of {@link Causality}. It searches for the patterns that
 * rule out a history in which each value is written at most once to a register (Bouajjani, Enea, Guerraoui, Hamza, On
 * Verifying Causal Consistency, POPL 2017). A session is the sequence of one process's operations; the real-time order
 * between processes is ignored. All registers are checked together.
 *
 * <p>Values that were written twice are handled as in {@link SessionGuarantees}. A transaction of several steps takes
 * effect atomically. For such histories the checker decides {@link Causality#CAUSAL_CONVERGENCE}. It decides another
 * level only if the answer follows from that result or from a total order of all transactions, and otherwise returns
 * UNKNOWN.
 *
 * <p>For {@link Causality#CAUSAL_WEAK} and {@link Causality#CAUSAL_CONVERGENCE}, the time is about linear in the
 * history, times the number of concurrent sessions. The other two levels need one pass over the history for each
 * session, and return UNKNOWN if the budget of steps runs out.
 */
public final class CausalConsistency implements Checker, TellsVacuity {
    private static final Set<SessionGuarantee> ALL = EnumSet.allOf(SessionGuarantee.class);
    private static final int EVERY_SESSION = -1;

    private final Causality level;
    private final RegisterAnalysis registers;
    private final Budget budget;

    private CausalConsistency(Causality level, RegisterAnalysis registers, Budget budget) {
        this.level = level;
        this.registers = registers;
        this.budget = budget;
    }

    public static CausalConsistency of(Causality level) {
        return new CausalConsistency(level, RegisterAnalysis.ONE, Budget.DEFAULT);
    }

    /** Returns a checker for several registers, whose keys are found as given. */
    public CausalConsistency keyBy(KeyBy keyBy) {
        return new CausalConsistency(level, new RegisterAnalysis(keyBy, registers.each()), budget);
    }

    /** Returns a checker for registers with the given initial state, as in {@link SessionGuarantees#beginningAs}. */
    public CausalConsistency beginningAs(Register each) {
        return new CausalConsistency(level, new RegisterAnalysis(registers.keyBy(), each), budget);
    }

    /** Returns a checker with the given budget. Only its step limit applies. */
    public CausalConsistency budget(Budget newBudget) {
        return new CausalConsistency(level, registers, newBudget);
    }

    @Override
    public String name() {
        return level.word();
    }

    @Override
    public String claim() {
        return level.claim;
    }

    @Override
    public Verdict check(History history) {
        return find(history).verdict();
    }

    @Override
    public Finding find(History history) {
        return registers.check(history, name(), this::decide, several -> checkWhole(history, several));
    }

    /**
     * Checks transactions as atomic units. Strong session serializability implies every level, and causal convergence
     * implies the weakest. A history that satisfies PRAM or causal memory but is not serializable therefore gets
     * UNKNOWN.
     */
    private Verdict checkWhole(History history, Operation several) {
        boolean converging = level == Causality.CAUSAL_CONVERGENCE;
        Verdict whole = converging || level == Causality.CAUSAL_WEAK
                ? CausalTransactions.check(history, name())
                : new RwRegisterChecker()
                        .at(Isolation.STRONG_SESSION_SERIALIZABLE)
                        .check(history);
        boolean certain = whole instanceof Valid || (whole instanceof Invalid && converging && nilIsBeginning(history));
        return certain ? whole : RegisterAnalysis.onlyBySteps(several);
    }

    /** Whether every read of nil observed the initial value, as the transaction checkers assume. */
    private boolean nilIsBeginning(History history) {
        Register each = registers.each();
        return each.value() == null
                && (each.nilIsValue()
                        || history.judged().stream().filter(Operation::isOk).noneMatch(CausalConsistency::readsNil));
    }

    private static boolean readsNil(Operation transaction) {
        return transaction.value() instanceof List<?> steps
                && steps.stream()
                        .anyMatch(step -> step instanceof List<?> parts && parts.get(parts.size() - 1) == null);
    }

    @Override
    public Optional<String> vacuity(History history) {
        return registers.vacuity(history);
    }

    private Verdict decide(SessionAccesses accesses) {
        if (level == Causality.PRAM) {
            return bySession(accesses);
        }
        CausalReadCheck.Walked walked = CausalReadCheck.of(accesses);
        if (walked.tooWide()) {
            return Unknown.Kind.LIMIT.because(CausalReadCheck.TOO_WIDE);
        }
        WriteOrderConstraints constraints = walked.older();
        if (!walked.circle().isEmpty() || constraints.hasMiss()) {
            WriteTopologicalSort order = new WriteTopologicalSort(accesses, ALL, constraints);
            ViolationExplainer explainer = new ViolationExplainer(accesses, name(), constraints, order, false);
            return Verdict.invalid(
                    walked.circle().isEmpty()
                            ? explainer.missed(constraints.missed(), constraints.misreading())
                            : explainer.causes(walked.circle()));
        }
        // If the reads impose no extra order on the writes, there can be no cycle.
        if (level == Causality.CAUSAL_WEAK || constraints.size() == 0) {
            return Verdict.valid();
        }
        return level == Causality.CAUSAL
                ? bySession(accesses)
                : inOneOrder(accesses, constraints, EVERY_SESSION).orElse(Verdict.valid());
    }

    private Verdict bySession(SessionAccesses accesses) {
        for (int session = 0; level == Causality.PRAM && session < accesses.sessions(); session++) {
            IntArrayList ownFuture = ownFuture(accesses, session);
            if (!ownFuture.isEmpty()) {
                WriteOrderConstraints none = new WriteOrderConstraints(accesses);
                WriteTopologicalSort order = new WriteTopologicalSort(accesses, ALL, none);
                return Verdict.invalid(new ViolationExplainer(accesses, name(), none, order, false).causes(ownFuture));
            }
        }
        PerSessionWriteOrder view = new PerSessionWriteOrder(accesses, level == Causality.CAUSAL, budget.steps());
        return between(0, accesses.sessions(), accesses, view).orElse(Verdict.valid());
    }

    /**
     * Returns INVALID or UNKNOWN for a range of sessions, or nothing if they are all consistent. It checks their
     * constraints on the write order in batches, because an order that satisfies a batch satisfies each session in it.
     * Only a batch without such an order is bisected, down to single sessions.
     */
    private Optional<Verdict> between(int first, int end, SessionAccesses accesses, PerSessionWriteOrder view) {
        WriteOrderConstraints together = new WriteOrderConstraints(accesses);
        int many = accesses.size() / 4;
        int begun = first;
        for (int session = first; session < end; session++) {
            WriteOrderConstraints constraints = view.of(session);
            if (view.isOverBudget()) {
                return Optional.of(
                        Unknown.Kind.LIMIT.because("the search reached its limit of " + budget.steps() + " steps"));
            }
            if (budget.cancelled().getAsBoolean() || budget.late().getAsBoolean()) {
                return Optional.of(
                        Unknown.Kind.LIMIT.because("the search stopped before it had checked every session"));
            }
            if (constraints.hasMiss() || end - first == 1 || constraints.size() > many) {
                Optional<Verdict> broken = alone(session, constraints, accesses, view);
                if (broken.isPresent()) {
                    return broken;
                }
                constraints.clear();
            }
            together.addAll(constraints);
            if (session + 1 < end && together.size() < many) {
                continue;
            }
            if (together.size() > 0 && !view.inOneOrder(together)) {
                int middle = (begun + session + 1) >>> 1;
                Optional<Verdict> broken = between(begun, middle, accesses, view);
                broken = broken.isPresent() ? broken : between(middle, session + 1, accesses, view);
                if (broken.isPresent()) {
                    return broken;
                }
            }
            together.clear();
            begun = session + 1;
        }
        return Optional.empty();
    }

    private Optional<Verdict> alone(
            int session, WriteOrderConstraints constraints, SessionAccesses accesses, PerSessionWriteOrder view) {
        int reader = level == Causality.CAUSAL ? EVERY_SESSION : session;
        Optional<Verdict> broken = inOneOrder(accesses, constraints, reader);
        return broken.isPresent()
                ? inOneOrder(accesses, constraints.first(view.plain()), reader).or(() -> broken)
                : broken;
    }

    /** Returns a write and an earlier read of its value in the same session, or an empty list. */
    private static IntArrayList ownFuture(SessionAccesses accesses, int session) {
        for (int access = accesses.first[session]; access < accesses.first[session + 1]; access++) {
            int found = accesses.writer[access];
            if (found > access && accesses.session[found] == session) {
                return IntArrayList.of(found, access);
            }
        }
        return new IntArrayList();
    }

    /** Returns a violation if no order of the writes satisfies these pairs. */
    private Optional<Verdict> inOneOrder(SessionAccesses accesses, WriteOrderConstraints constraints, int reader) {
        if (constraints.size() == 0 && !constraints.hasMiss()) {
            return Optional.empty();
        }
        WriteTopologicalSort order = new WriteTopologicalSort(accesses, ALL, constraints, reader);
        ViolationExplainer explainer =
                new ViolationExplainer(accesses, name(), constraints, order, level != Causality.CAUSAL_CONVERGENCE);
        if (constraints.hasMiss()) {
            return Optional.of(Verdict.invalid(explainer.missed(constraints.missed(), constraints.misreading())));
        }
        IntArrayList cycle = order.cycle();
        return cycle.isEmpty() ? Optional.empty() : Optional.of(Verdict.invalid(explainer.cycle(cycle)));
    }
}
