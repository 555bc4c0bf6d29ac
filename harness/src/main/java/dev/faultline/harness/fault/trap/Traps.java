package dev.faultline.harness.fault.trap;

import dev.faultline.harness.fault.trap.TrapSpec.CallChain;
import dev.faultline.harness.fault.trap.TrapSpec.CallSearch;
import dev.faultline.harness.fault.trap.TrapSpec.EveryCatchUp;
import dev.faultline.harness.fault.trap.TrapSpec.EveryMigrationCall;
import dev.faultline.harness.fault.trap.TrapSpec.Everywhere;
import dev.faultline.harness.fault.trap.TrapSpec.MigrationTrap;
import java.util.List;
import java.util.stream.Stream;

/** All values of {@code --trap} of one test, in their order. They decide which search the test runs, if any. */
public record Traps(List<TrapSpec> all) {
    public static final Traps NONE = of();

    public Traps {
        all = List.copyOf(all);
    }

    public static Traps of(TrapSpec... traps) {
        return new Traps(List.of(traps));
    }

    public static Traps of(List<? extends TrapSpec> traps) {
        return new Traps(List.copyOf(traps));
    }

    /** @throws IllegalArgumentException with one line that names the option and what is allowed */
    public static Traps parse(List<String> texts) {
        return new Traps(texts.stream().map(TrapParser::parse).toList());
    }

    /** Those of one form. */
    public <T extends TrapSpec> List<T> only(Class<T> form) {
        return all.stream().filter(form::isInstance).map(form::cast).toList();
    }

    public boolean has(Class<? extends TrapSpec> form) {
        return all.stream().anyMatch(form::isInstance);
    }

    /** Whether they are not all of one form. */
    public boolean areMixed() {
        return all.stream().map(TrapSpec::getClass).distinct().count() > 1;
    }

    /** Whether the test is a search at calls, or has traps at named calls. */
    public boolean areAtCalls() {
        return has(CallSearch.class) || has(CallChain.class);
    }

    /** Whether the test searches the calls of a migration, or has traps at named ones. */
    public boolean interruptMigration() {
        return has(EveryMigrationCall.class) || has(MigrationTrap.class);
    }

    /** Whether a search at calls, of operations or of a migration, plans all its trials before the first. */
    public boolean planTrials() {
        return has(CallSearch.class) || has(EveryMigrationCall.class);
    }

    /** Whether the test searches the pairs of a journey's writes. */
    public boolean raceEveryPair() {
        return all.contains(CallSearch.EVERY_PAIR);
    }

    public boolean forceCatchUps() {
        return has(EveryCatchUp.class) || has(CatchUpTrap.class);
    }

    /** Whether the run provokes the traps' points on a node itself, in catch-ups or elsewhere. */
    public boolean areProvoked() {
        return forceCatchUps() || has(Everywhere.class) || has(ProvokedTrap.class);
    }

    /** Whether a search drives the clients and the faults. */
    public boolean needSearch() {
        return areAtCalls() || areProvoked() || interruptMigration();
    }

    /** The faults that are to interrupt catch-ups. */
    public List<SecondFault> secondFaults() {
        return Stream.concat(
                        only(EveryCatchUp.class).stream().flatMap(search -> search.faults().stream()),
                        only(CatchUpTrap.class).stream().map(CatchUpTrap::fault))
                .toList();
    }

    public List<String> texts() {
        return all.stream().map(TrapSpec::text).toList();
    }
}
