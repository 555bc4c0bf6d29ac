package dev.faultline.checkers.linear;

import dev.faultline.checkers.verdict.Witness;
import java.util.List;
import java.util.Map;

/**
 * A witness that names what is not linearizable, without a counterexample.
 *
 * @param violated {@code the history}, or the keys
 * @param reason why there is no counterexample, as a clause that follows a semicolon; empty if none was requested
 */
record UnexplainedWitness(List<String> violated, String reason) implements Witness {
    UnexplainedWitness(List<String> violated) {
        this(violated, "");
    }

    UnexplainedWitness {
        violated = List.copyOf(violated);
    }

    @Override
    public String summary() {
        return String.join(", ", violated) + (violated.size() == 1 ? " is" : " are") + " not linearizable"
                + (reason.isEmpty() ? "" : "; " + reason);
    }

    @Override
    public Map<String, Object> toData() {
        return reason.isEmpty() ? Map.of("violated", violated) : Map.of("violated", violated, "reason", reason);
    }
}
