package dev.faultline.checkers.explain;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.Budget;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.linear.Linearizability;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.sequential.Sequential;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a history is not linearizable.
 *
 * <pre>{@code
 * Explainer.of(new CasRegister()).explain(history)
 *         .ifPresent(explanation -> write(ExplanationPage.html(explanation, List.of())));
 * }</pre>
 *
 * @param <S> the model
 */
public final class Explainer<S extends Model<S>> {
    /** The check of sequential consistency only adds a note, so its budget is small. */
    private static final long SEQUENTIAL_STEPS = 5_000_000;

    private final S model;
    private final Linearizability<S> checker;

    private Explainer(S model, Linearizability<S> checker) {
        this.model = model;
        this.checker = checker;
    }

    /** Creates an explainer for a model in its initial state. */
    public static <S extends Model<S>> Explainer<S> of(S model) {
        return new Explainer<>(model, Linearizability.of(model));
    }

    /** Uses the budget and keys of the given checker, which must have the same model. */
    public Explainer<S> checker(Linearizability<S> newChecker) {
        return new Explainer<>(model, newChecker);
    }

    public Explainer<S> budget(Budget budget) {
        return new Explainer<>(model, checker.budget(budget));
    }

    public Explainer<S> keyBy(KeyBy keyBy) {
        return new Explainer<>(model, checker.keyBy(keyBy));
    }

    /**
     * Explains why the history is not linearizable. Returns empty if it is, or if the budget is too small to decide.
     */
    public Optional<Explanation> explain(History history) {
        return checker.check(history) instanceof Invalid invalid
                        && invalid.witness() instanceof LinearizabilityWitness witness
                ? Optional.of(explain(history, witness))
                : Optional.empty();
    }

    /**
     * Explains a violation that the checker already found in the history, and notes whether a weaker model allows it.
     */
    public Explanation explain(History history, LinearizabilityWitness witness) {
        String key = witness.key() == null ? "" : witness.key();
        List<Operation> operations = checker.objects(history).getOrDefault(key, List.of());
        Verdict weaker = Sequential.of(model)
                .budget(checker.budget().atMost(SEQUENTIAL_STEPS))
                .judge(key, operations);
        return explain(witness).with(sequential(weaker));
    }

    /** Explains a violation without its history, and therefore without notes on weaker models. */
    public Explanation explain(LinearizabilityWitness witness) {
        return Explanation.of(witness, new FinalPathSearch<>(model, witness).paths());
    }

    private static String sequential(Verdict verdict) {
        if (verdict instanceof Valid) {
            return "The history is still sequentially consistent: a valid order exists if only the order"
                    + " within each process counts.";
        }
        return verdict instanceof Unknown unknown
                ? "It is unknown whether the history is sequentially consistent: " + unknown.cause() + "."
                : "The history is not even sequentially consistent: no valid order exists, even if only"
                        + " the order within each process counts.";
    }
}
