package dev.faultline.checkers.promise;

import dev.faultline.checkers.collections.CounterBoundsChecker;
import dev.faultline.checkers.collections.SetChecker;
import dev.faultline.checkers.collections.SetFullChecker;
import dev.faultline.checkers.collections.TotalQueueChecker;
import dev.faultline.checkers.eventual.ConvergenceChecker;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.linear.Linearizability;
import dev.faultline.checkers.linear.Regularity;
import dev.faultline.checkers.model.CasRegister;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Models;
import dev.faultline.checkers.model.Register;
import dev.faultline.checkers.sequential.Sequential;
import dev.faultline.checkers.session.CausalConsistency;
import dev.faultline.checkers.session.Causality;
import dev.faultline.checkers.session.SessionGuarantee;
import dev.faultline.checkers.session.SessionGuarantees;
import dev.faultline.checkers.txn.ListAppendChecker;
import dev.faultline.checkers.txn.RwRegisterChecker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The guarantees that can be checked for each model. */
public final class Promises {
    private static final String LINEARIZABLE = "linearizable";
    private static final String SEQUENTIAL = "sequential";
    private static final String SESSIONS = "session-guarantees";
    private static final String CONVERGENCE = "convergence";

    /** Whether a read of nil observes that there is no value. */
    private final boolean nilIsAbsent;

    private Promises(boolean nilIsAbsent) {
        this.nilIsAbsent = nilIsAbsent;
    }

    /**
     * Returns the guarantees for the named model, the strongest first.
     *
     * @throws IllegalArgumentException if only the model itself can be checked
     */
    public static List<Promise> of(String model, KeyBy keyBy) {
        return of(model, keyBy, false);
    }

    /** Returns the model's guarantees. With {@code nilIsAbsent}, a register read of nil observes an absent value. */
    public static List<Promise> of(String model, KeyBy keyBy, boolean nilIsAbsent) {
        return new Promises(nilIsAbsent).all(model, keyBy);
    }

    private List<Promise> all(String model, KeyBy keyBy) {
        return switch (model) {
            case "list-append" -> IsolationGuarantees.of(level -> new ListAppendChecker().at(level));
            case "rw-register" -> IsolationGuarantees.of(level -> new RwRegisterChecker().at(level));
            case "register" -> registers(keyBy);
            // Checkers that do not partition by key would mistake keys for values.
            case "set", "set-full" ->
                keyBy.equals(KeyBy.NONE)
                        ? List.of(
                                linearizable("set", keyBy),
                                Promise.of("set-full", new SetFullChecker(), "no-element-lost"),
                                Promise.of("no-element-lost", new SetChecker()))
                        : List.of(linearizable("set", keyBy));
            case "fifo-queue" -> queues(keyBy);
            case "counter" ->
                keyBy.equals(KeyBy.NONE)
                        ? List.of(
                                linearizable("counter", keyBy, SEQUENTIAL, "counter-bounds"),
                                sequential("counter", keyBy),
                                Promise.of("counter-bounds", new CounterBoundsChecker()))
                        : objects("counter", keyBy);
            default -> objects(model, keyBy);
        };
    }

    private List<Promise> queues(KeyBy keyBy) {
        Promise inOrder = linearizable("fifo-queue", keyBy, "linearizable-unordered-queue");
        Promise inAnyOrder = linearizable("unordered-queue", keyBy);
        return keyBy.equals(KeyBy.NONE)
                ? List.of(inOrder, inAnyOrder, Promise.of("total-queue", new TotalQueueChecker()))
                : List.of(inOrder, inAnyOrder);
    }

    private List<Promise> objects(String model, KeyBy keyBy) {
        if (Models.named(model).isEmpty()) {
            throw new IllegalArgumentException(
                    "--model: such a history can only be checked against " + model + "; give --model " + model);
        }
        Optional<Regularity<?>> regularity = Regularity.ofAny(model(model));
        return regularity.isEmpty()
                ? List.of(linearizable(model, keyBy, SEQUENTIAL), sequential(model, keyBy))
                : List.of(
                        linearizable(model, keyBy, SEQUENTIAL, Regularity.NAME),
                        sequential(model, keyBy),
                        Promise.of(Regularity.NAME, regularity.get().keyBy(keyBy)));
    }

    private List<Promise> registers(KeyBy keyBy) {
        List<Promise> guarantees = new ArrayList<>();
        // Each key may be sequentially consistent while the keys together violate session guarantees.
        guarantees.add(linearizable(
                "register",
                keyBy,
                SEQUENTIAL,
                Regularity.NAME,
                Causality.CAUSAL.word(),
                Causality.CAUSAL_CONVERGENCE.word(),
                CONVERGENCE));
        guarantees.add(new Promise(
                SEQUENTIAL,
                Sequential.of(register()).keyBy(keyBy),
                keyBy.equals(KeyBy.NONE)
                        ? Set.of(Causality.CAUSAL.word(), Causality.CAUSAL_CONVERGENCE.word())
                        : Set.of()));
        guarantees.add(Promise.of(Regularity.NAME, Regularity.of(register()).keyBy(keyBy)));
        guarantees.add(causal(Causality.CAUSAL, keyBy, Causality.PRAM.word(), Causality.CAUSAL_WEAK.word()));
        guarantees.add(causal(Causality.CAUSAL_CONVERGENCE, keyBy, SESSIONS));
        guarantees.add(Promise.of(
                SESSIONS,
                SessionGuarantees.all().beginningAs(register()).keyBy(keyBy),
                Stream.concat(
                                Stream.of(Causality.CAUSAL_WEAK.word()),
                                Arrays.stream(SessionGuarantee.values()).map(SessionGuarantee::word))
                        .toArray(String[]::new)));
        guarantees.add(causal(Causality.PRAM, keyBy));
        guarantees.add(causal(Causality.CAUSAL_WEAK, keyBy));
        for (SessionGuarantee guarantee : SessionGuarantee.values()) {
            guarantees.add(Promise.of(
                    guarantee.word(),
                    SessionGuarantees.of(guarantee).beginningAs(register()).keyBy(keyBy)));
        }
        guarantees.add(Promise.of(
                CONVERGENCE,
                ConvergenceChecker.of(new CasRegister(null, nilIsAbsent)).keyBy(keyBy)));
        return guarantees;
    }

    private Register register() {
        return new Register(null, nilIsAbsent);
    }

    private Promise causal(Causality level, KeyBy keyBy, String... includes) {
        return Promise.of(
                level.word(),
                CausalConsistency.of(level).beginningAs(register()).keyBy(keyBy),
                includes);
    }

    private <S extends Model<S>> Promise linearizable(String model, KeyBy keyBy, String... includes) {
        String name = includes.length > 0 && includes[0].equals(SEQUENTIAL) ? LINEARIZABLE : "linearizable-" + model;
        return Promise.of(name, Linearizability.of(this.<S>named(model)).keyBy(keyBy), includes);
    }

    private <S extends Model<S>> Promise sequential(String model, KeyBy keyBy) {
        return Promise.of(SEQUENTIAL, Sequential.of(this.<S>named(model)).keyBy(keyBy));
    }

    private <S extends Model<S>> S named(String model) {
        @SuppressWarnings("unchecked") // Every model S implements Model<S>.
        S named = (S) model(model);
        return named;
    }

    private Model<?> model(String name) {
        return Models.withNilReadsInitial(name)
                .filter(any -> nilIsAbsent)
                .or(() -> Models.named(name))
                .orElseThrow();
    }
}
