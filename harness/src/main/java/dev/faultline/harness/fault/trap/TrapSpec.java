package dev.faultline.harness.fault.trap;

import dev.faultline.harness.fault.Trigger;
import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallTrap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** One value of {@code --trap}: a search, or a trap at a named point. Only {@link TrapParser} reads them from text. */
public sealed interface TrapSpec
        permits TrapSpec.CallSearch,
                TrapSpec.CallChain,
                TrapSpec.EveryMigrationCall,
                TrapSpec.MigrationTrap,
                TrapSpec.Everywhere,
                ProvokedTrap,
                TrapSpec.EveryCatchUp,
                CatchUpTrap,
                TrapSpec.Plain {
    /** Its value of {@code --trap}. */
    String text();

    /**
     * A search at the calls between tiers, as in {@code kill every-write}.
     *
     * @param effect empty for all effects
     */
    record CallSearch(Optional<CallEffect> effect, Breadth breadth) implements TrapSpec {
        public static final CallSearch EVERY_WRITE = new CallSearch(Optional.empty(), Breadth.WRITE);
        public static final CallSearch EVERY_CALL = new CallSearch(Optional.empty(), Breadth.CALL);
        public static final CallSearch EVERY_PAIR = new CallSearch(Optional.of(CallEffect.RACE), Breadth.PAIR);

        /** What follows {@code every-}. */
        public enum Breadth {
            /** The calls that may change something for good. */
            WRITE,
            CALL,
            /** Any two writes of a journey, at the calls where they conflict. */
            PAIR
        }

        /** The same search with this effect alone. */
        public CallSearch with(CallEffect only) {
            return new CallSearch(Optional.of(only), breadth);
        }

        public boolean everyCall() {
            return breadth == Breadth.CALL;
        }

        public List<CallEffect> effects() {
            return effect.map(CallEffect::withVariants).orElse(List.of(CallEffect.values()));
        }

        @Override
        public String text() {
            return effect.map(one -> one.word() + " ").orElse("") + "every-"
                    + breadth.name().toLowerCase(Locale.ROOT);
        }
    }

    /** A trap at a named call, or two that {@code then} joins. The second waits for a call of the retry or the recovery from the first. */
    record CallChain(List<CallTrap> traps) implements TrapSpec {
        public CallChain {
            traps = List.copyOf(traps);
        }

        @Override
        public String text() {
            return CallTrap.text(traps);
        }
    }

    /**
     * A search at the durable calls with which the new version starts, as in {@code kill every-migration-call}.
     *
     * @param effect empty for all of {@link #EFFECTS}
     */
    record EveryMigrationCall(Optional<CallEffect> effect) implements TrapSpec {
        public static final String WORD = "every-migration-call";
        public static final List<CallEffect> EFFECTS = List.of(CallEffect.KILL, CallEffect.RACE);

        public List<CallEffect> effects() {
            return effect.map(List::of).orElse(EFFECTS);
        }

        @Override
        public String text() {
            return effect.map(one -> one.word() + " ").orElse("") + WORD;
        }
    }

    /** A trap at one of those calls, as in {@code kill after app/db COMMIT 3 during upgrade}. Only durable calls count as occurrences. */
    record MigrationTrap(CallTrap trap) implements TrapSpec {
        public static final String SUFFIX = " during upgrade";

        @Override
        public String text() {
            return trap.text() + SUFFIX;
        }
    }

    /** A search at every crash point, as in {@code lose everywhere}. */
    record Everywhere(TrapEffect effect) implements TrapSpec {
        public static final String WORD = "everywhere";

        @Override
        public String text() {
            return effect.word() + " " + WORD;
        }
    }

    /**
     * A search at every point of every kind of catch-up.
     *
     * @param fault empty for the usual faults
     */
    record EveryCatchUp(Optional<SecondFault> fault) implements TrapSpec {
        public static final String WORD = "every-catch-up";

        public List<SecondFault> faults() {
            return fault.map(List::of).orElse(SecondFault.USUAL);
        }

        @Override
        public String text() {
            return fault.map(one -> one.word() + " ").orElse("") + WORD;
        }
    }

    /**
     * A trap that waits for an event, which the run does nothing to provoke, as in {@code kill first-write log.#}.
     *
     * @param text as it was typed, because the replay of a simulation compares commands
     */
    record Plain(TrapEffect effect, Trigger.Event event, String text) implements TrapSpec {}
}
