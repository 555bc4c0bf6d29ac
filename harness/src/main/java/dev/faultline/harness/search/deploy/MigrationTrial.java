package dev.faultline.harness.search.deploy;

import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.trap.TrapSpec;
import dev.faultline.harness.search.frame.TrialKey;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A kill after a durable call of an upgrade, or the start of a second replica before it. */
final class MigrationTrial {
    static final String SUBJECT = "upgrade";

    final CallTrap trap;
    final String statement;
    final TrialKey key;

    Outcome outcome = Outcome.NOT_TRIED;
    Optional<Remains> remains = Optional.empty();
    Duration took = Duration.ZERO;

    /** @param calls the digest of all durable calls of the upgrade */
    MigrationTrial(CallTrap trap, String statement, String calls) {
        this.trap = trap;
        this.statement = statement;
        String family = trap.point().link() + " " + trap.point().call();
        key = new TrialKey(
                TrialKey.idOf(SUBJECT, List.of(text())),
                calls,
                true,
                family,
                trap.point().occurrence());
    }

    /** Its value of {@code --trap}. */
    String text() {
        return new TrapSpec.MigrationTrap(trap).text();
    }

    /** Such as {@code after api was killed at COMMIT of UPDATE notes}. */
    String situation() {
        String caller = trap.point().caller();
        return trap.effect() == CallEffect.KILL
                ? "when " + caller + " was killed " + (trap.point().after() ? "after " : "before ") + statement
                : "when a second replica of " + caller + " started "
                        + (trap.point().after() ? "after " : "before ") + statement;
    }

    /** @param fault the name of the search's fault */
    Trial record(String fault) {
        boolean sprang =
                Set.of(Outcome.PASSED, Outcome.FAILED, Outcome.UNDECIDED).contains(outcome);
        return new Trial(
                        SUBJECT,
                        List.of(text()),
                        trap.effect().word(),
                        trap.point().text(),
                        "",
                        outcome,
                        sprang ? List.of(fault) : List.of(),
                        took.toMillis(),
                        "",
                        List.of(),
                        new Trial.Facts(true, 0, false, 0, false))
                .withCalls(key.calls());
    }
}
