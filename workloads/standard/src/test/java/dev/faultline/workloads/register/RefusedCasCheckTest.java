package dev.faultline.workloads.register;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.Linearizability;
import dev.faultline.checkers.model.CasRegisterObserved;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Workload.Shape;
import dev.faultline.harness.option.Options;
import dev.faultline.workloads.Scale;
import dev.faultline.workloads.VirtualClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedCasCheckTest {
    private static final Register WORKLOAD = new Register();
    private static final Checker CHECKER = WORKLOAD.checker(Options.resolve(WORKLOAD.options(), Map.of()));

    /** Registers in memory with one defect. Only node 1 accepts writes. */
    private record Primary(Map<String, Long> values, String defect, int node) implements Registers {
        @Override
        public @Nullable Long read(String key) {
            return values.get(key);
        }

        @Override
        public void write(String key, long value) throws DefiniteFailure {
            if (node != 1) {
                throw new DefiniteFailure("read-only");
            }
            values.put(key, value);
        }

        @Override
        public boolean compareAndSet(String key, long expected, long value) throws DefiniteFailure {
            boolean matches = Long.valueOf(expected).equals(values.get(key));
            boolean accepts = defect.equals("ignores") || (matches && !(defect.equals("refuses") && value % 10 == 0));
            if (node != 1 || accepts || defect.equals("writes")) {
                write(key, value);
            }
            return accepts;
        }

        @Override
        public void close() {}
    }

    private static Finding run(int nodes, int clients, String defect) {
        Map<String, Long> values = new HashMap<>();
        Shape shape = new Shape(nodes, clients, 200, Duration.ofSeconds(30));
        return CHECKER.find(
                new VirtualClients<>(WORKLOAD, shape, Map.of(), node -> new Primary(values, defect, node), 1)
                        .run()
                        .history());
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 4", "1, 14", "1, 20", "3, 6"})
    void a_wrong_compare_and_set_is_found_although_one_node_takes_all_writes(int nodes, int clients) {
        Finding correct = run(nodes, clients, "none");
        assertThat(correct.verdict().word()).isEqualTo("valid");
        assertThat(correct.details()).doesNotContainKey(Finding.NOT_CHECKED);
        for (String defect : List.of("ignores", "writes", "refuses")) {
            assertThat(run(nodes, clients, defect).verdict().word()).as(defect).isEqualTo("invalid");
        }
    }

    @ParameterizedTest
    @CsvSource({"4, false, valid", "5, false, unknown", "5, true, valid"})
    void refusals_of_a_current_version_need_a_competing_write(int refusals, boolean competes, String expected) {
        List<Event> events = new ArrayList<>(List.of(Event.invoke(2, "write", List.of("a", 999L))));
        for (long value = 0; value < 10L * refusals; value += 10) {
            List<Object> first = List.of("a", value + 1);
            List<Object> refused = List.of("a", List.of(value + 1, value + 2));
            List<Object> accepted = List.of("a", List.of(value + 1, value + 3));
            events.addAll(List.of(
                    Event.invoke(0, "write", first), Event.ok(0, "write", first), Event.invoke(0, "cas", refused)));
            Event refusal = Event.fail(0, "cas", refused).withError(Register.CURRENT_VERSION_REFUSED);
            Event other = Event.invoke(1, "cas", accepted);
            events.addAll(competes ? List.of(other, refusal) : List.of(refusal, other));
            events.add(Event.ok(1, "cas", accepted));
            events.add(Event.invoke(0, "read", Arrays.asList("a", null)));
            events.add(Event.ok(0, "read", List.of("a", value + 3)));
        }

        assertThat(CHECKER.find(History.of(events)).verdict().word()).isEqualTo(expected);
    }

    private static History writtenThenRefused(long expected, Event... between) {
        List<Event> events = new ArrayList<>(
                List.of(Event.invoke(0, "write", List.of("a", 1L)), Event.ok(0, "write", List.of("a", 1L))));
        events.addAll(List.of(between));
        List<?> cas = List.of("a", List.of(expected, 9L));
        events.add(Event.invoke(0, "cas", cas));
        events.add(Event.fail(0, "cas", cas).withError(Register.MISMATCH));
        return History.of(events);
    }

    @Test
    void a_refusal_is_wrong_only_if_nothing_can_have_replaced_the_value() {
        assertThat(((Invalid) CHECKER.check(writtenThenRefused(1))).witness().summary())
                .isEqualTo("a compare-and-set on key a was refused, although the register held the expected value 1");
        assertThat(CHECKER.check(writtenThenRefused(1, Event.invoke(1, "write", List.of("a", 2L))))
                        .word())
                .isEqualTo("valid");
    }

    @Test
    void a_run_without_races_says_so() {
        assertThat(CHECKER.find(writtenThenRefused(7)).details().get(Finding.NOT_CHECKED))
                .asString()
                .startsWith("[races");
    }

    /** The oracle is the search with a model in which every refusal is an operation. */
    @Test
    void no_history_is_rejected_that_the_full_search_accepts() {
        Checker oracle = Linearizability.of(new CasRegisterObserved(null, true)).perKey();
        int wrong = 0;
        int found = 0;
        for (int seed = 0; seed < Scale.of(3_000); seed++) {
            History history = random(new Random(seed * 7919L));
            boolean isWrong = oracle.check(history) instanceof Invalid;
            boolean isFound = CHECKER.check(history) instanceof Invalid;
            assertThat(isFound && !isWrong).as("seed %d", seed).isFalse();
            wrong += isWrong ? 1 : 0;
            found += isFound ? 1 : 0;
        }
        assertThat(found).isGreaterThan(Scale.of(100)).isGreaterThan(wrong * 8 / 10);
    }

    /** Three clients use a register that sometimes refuses a matching compare-and-set. Some answers are lost. */
    private static History random(Random random) {
        List<Event> events = new ArrayList<>();
        Map<Integer, Event> open = new HashMap<>();
        Map<Integer, Event> answers = new HashMap<>();
        int[] processes = {0, 1, 2};
        Long held = null;
        for (long step = 0; step < 45; step++) {
            int client = random.nextInt(processes.length);
            int process = processes[client];
            Event call = open.get(process);
            if (call == null) {
                String function = List.of("read", "write", "cas").get(random.nextInt(held == null ? 2 : 3));
                Object argument = function.equals("read")
                        ? null
                        : function.equals("write") ? (Object) step : Arrays.asList(held, step);
                open.put(process, Event.invoke(process, function, Arrays.asList("a", argument)));
                events.add(open.get(process));
            } else if (answers.containsKey(process)) {
                boolean lost = random.nextInt(12) == 0;
                Event answer = answers.remove(process);
                events.add(lost ? Event.info(process, call.function(), call.value()) : answer);
                open.remove(process);
                processes[client] += lost ? processes.length : 0;
            } else {
                Object argument = ((List<?>) call.value()).get(1);
                Event answer =
                        Event.ok(process, call.function(), argument == null ? Arrays.asList("a", held) : call.value());
                if (argument instanceof Long value) {
                    held = value;
                } else if (argument instanceof List<?> change && change.get(0).equals(held) && random.nextInt(3) > 0) {
                    held = (Long) change.get(1);
                } else if (argument != null) {
                    answer = Event.fail(process, "cas", call.value()).withError(Register.MISMATCH);
                }
                answers.put(process, answer);
            }
        }
        return History.of(events);
    }
}
