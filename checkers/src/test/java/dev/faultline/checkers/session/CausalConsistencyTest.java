package dev.faultline.checkers.session;

import static dev.faultline.checkers.session.Causality.CAUSAL;
import static dev.faultline.checkers.session.Causality.CAUSAL_CONVERGENCE;
import static dev.faultline.checkers.session.Causality.CAUSAL_WEAK;
import static dev.faultline.checkers.session.Causality.PRAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.Scale;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.Budget;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Register;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CausalConsistencyTest {
    private static final long SEEDS = Scale.of(10_000);

    @Test
    void agreesWithItsDefinitionsOnSmallHistories() {
        Map<String, Integer> counts = new TreeMap<>();
        List<String> wrong = new ArrayList<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            History history = RandomSessions.of(seed, 7);
            boolean nilIsValue = seed % 2 == 0;
            Register each = nilIsValue ? Register.ofNothing() : new Register();
            CausalOracle oracle = new CausalOracle(history, nilIsValue);
            Map<Causality, Boolean> kept = new EnumMap<>(Causality.class);
            for (Causality level : Causality.values()) {
                String expected = oracle.keeps(level) ? "valid" : "invalid";
                String found = CausalConsistency.of(level)
                        .keyBy(KeyBy.VALUE_TUPLE)
                        .beginningAs(each)
                        .check(history)
                        .word();
                if (!found.equals(expected)) {
                    wrong.add(level + " is " + expected + ", not " + found + ": seed " + seed + " "
                            + history.operations());
                }
                kept.put(level, found.equals("valid"));
            }
            String sessions = SessionGuarantees.all()
                    .keyBy(KeyBy.VALUE_TUPLE)
                    .beginningAs(each)
                    .check(history)
                    .word();
            compare(kept, sessions.equals("valid"), oracle.isSequential(), seed);
            counts.merge(kept.toString(), 1, Integer::sum);
        }
        assertThat(wrong.subList(0, Math.min(8, wrong.size()))).isEmpty();
        assertThat(counts).as("kinds of histories").hasSizeGreaterThan(4);
    }

    private static void compare(Map<Causality, Boolean> kept, boolean sessions, boolean sequential, long seed) {
        boolean weak = Boolean.TRUE.equals(kept.get(CAUSAL_WEAK));
        if (sequential) {
            assertThat(kept.values()).as("sequential, seed %d", seed).containsOnly(true);
        }
        if (Boolean.TRUE.equals(kept.get(CAUSAL))) {
            assertThat(weak && kept.get(PRAM))
                    .as("causal memory, seed %d", seed)
                    .isTrue();
        }
        if (Boolean.TRUE.equals(kept.get(CAUSAL_CONVERGENCE))) {
            assertThat(sessions).as("causal convergence, seed %d", seed).isTrue();
        }
        if (sessions) {
            assertThat(weak).as("all session guarantees, seed %d", seed).isTrue();
        }
    }

    /** After figure 3 there; nil is what was there in the beginning. */
    @Test
    void tellsModelsApart() {
        String[] disagreement = {"0 write [x 1]", "1 write [x 2]", "0 read [x 2]", "1 read [x 1]"};
        assertThat(kept(disagreement)).containsExactly(PRAM, CAUSAL_WEAK, CAUSAL);
        String[] lateArrival = {
            "0 write [z 1]",
            "0 write [x 1]",
            "0 write [y 1]",
            "1 write [x 2]",
            "1 read [z nil]",
            "1 read [y 1]",
            "1 read [x 2]"
        };
        assertThat(kept(lateArrival)).containsExactly(CAUSAL_WEAK, CAUSAL_CONVERGENCE);
        String[] replyWithoutQuestion = {
            "0 write [question 1]",
            "1 read [question 1]",
            "1 write [reply 2]",
            "2 read [reply 2]",
            "2 read [question nil]"
        };
        assertThat(kept(replyWithoutQuestion)).containsExactly(PRAM);
        String[] backAndForth = {"0 write [x 1]", "1 write [x 2]", "2 read [x 1]", "2 read [x 2]", "2 read [x 1]"};
        assertThat(kept(backAndForth)).containsExactly(CAUSAL_WEAK);
    }

    @Test
    void tellsTheWayOfWhatWasMissed() {
        Verdict verdict = check(
                CAUSAL_WEAK,
                "0 write [question 1]",
                "0 write [question 2]",
                "1 read [question 2]",
                "1 write [reply 3]",
                "2 read [reply 3]",
                "2 read [question 1]");
        assertThat(((Invalid) verdict).witness()).hasToString("""
            not causal-weak: process 2 read the older question = 1, although question = 2 causally preceded that read
              question = 1 is the older value: process 0 wrote it before question = 2
              how question = 2 became visible to the reader: process 0 wrote question = 2
              process 1 read question = 2 and then wrote reply = 3
              process 2 read reply = 3 and then read question = 1\
            """);
    }

    @Test
    void givesUpWhenItsStepsAreUsedUp() {
        History history = ReplicatedStore.of(3_000, 10, 5, 50, 0, 0, 1);
        CausalConsistency checker = CausalConsistency.of(CAUSAL).keyBy(KeyBy.VALUE_TUPLE);
        assertThat(checker.check(history)).isInstanceOf(Valid.class);
        assertThat(checker.budget(Budget.steps(5_000)).check(history))
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.LIMIT.because("the search reached its limit of 5000 steps"));
    }

    @Test
    void manySessionsOfFewCallsAreDecided() {
        for (int calls = 1; calls <= 3; calls++) {
            List<Event> events = new ArrayList<>();
            for (long call = 0; call < Scale.of(300_000); call++) {
                String function = call / 7 % 2 == 0 ? "write" : "read";
                long value = call / 14 * 7 + (function.equals("write") ? call % 7 : 6);
                events.add(Event.invoke(call / calls, function, value));
                events.add(Event.ok(call / calls, function, value));
            }
            History history = History.of(events);
            for (Causality level : Causality.values()) {
                assertThat(CausalConsistency.of(level).check(history))
                        .as("%s, %d calls a session", level, calls)
                        .isInstanceOf(Valid.class);
            }
        }
    }

    private static Verdict check(Causality level, String... calls) {
        return CausalConsistency.of(level)
                .keyBy(Sessions.keyBy(calls))
                .beginningAs(Register.ofNothing())
                .check(Sessions.of(calls));
    }

    private static List<Causality> kept(String... calls) {
        return Arrays.stream(Causality.values())
                .filter(level -> check(level, calls) instanceof Valid)
                .toList();
    }
}
