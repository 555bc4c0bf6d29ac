package dev.faultline.harness.junit;

import dev.faultline.harness.store.internal.CheckResultRecord.Outcome;
import dev.faultline.harness.store.internal.CheckResultRecord.When;
import dev.faultline.harness.system.internal.NamedCheck;
import dev.faultline.harness.system.internal.NamedCheck.Answer;
import dev.faultline.harness.system.internal.UserAssertionDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Turns the lambdas that a test gives to {@link Chaos} into named checks and their controls. */
final class LambdaChecks {
    private LambdaChecks() {}

    static List<NamedCheck> withCheck(List<NamedCheck> earlier, String name, When when, Chaos.Condition condition) {
        List<NamedCheck> checks = new ArrayList<>(earlier);
        checks.add(new NamedCheck(
                name, when, probe(condition), NamedCheck.TIMEOUT, NamedCheck.INTERVAL, "", Optional.empty()));
        return checks;
    }

    static List<NamedCheck> withControl(List<NamedCheck> earlier, String check, Chaos.Control control) {
        List<NamedCheck> checks = new ArrayList<>(earlier);
        int index = checks.stream().map(NamedCheck::name).toList().indexOf(check);
        if (index < 0 || checks.get(index).when() == When.SOMETIMES) {
            throw new IllegalArgumentException(
                    "control: must name an always or eventually check that was added before it, not \"" + check + "\"");
        }
        NamedCheck.Probe probe = probe(cluster -> passes(() -> control.run(cluster)));
        checks.set(index, checks.get(index).with(checks.get(index).probe(), Optional.of(probe)));
        return checks;
    }

    static boolean passes(Chaos.Block block) throws Exception {
        block.run();
        return true;
    }

    private static NamedCheck.Probe probe(Chaos.Condition condition) {
        return (cluster, entry, timeout) -> {
            try {
                return Answer.of(condition.holds(cluster) ? Outcome.TRUE : Outcome.FALSE, "");
            } catch (AssertionError e) {
                if (!UserAssertionDetector.isFailure(e)) {
                    throw e;
                }
                return Answer.of(Outcome.FALSE, Objects.requireNonNullElse(e.getMessage(), ""));
            }
        };
    }
}
