package dev.faultline.checkers.promise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.session.Causality;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Valid;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WhatHoldsTest {

    /** Calls one after another, {@code process function argument result}, parted by semicolons; an argument without an answer crashed. */
    static History history(String calls) {
        List<Event> events = new ArrayList<>();
        for (String call : calls.split(";")) {
            String[] words = call.strip().split(" +", 4);
            events.add(Event.invoke(Long.parseLong(words[0]), words[1], Edn.parse(words[2].replace('_', ' '))));
            events.add(Event.ok(Long.parseLong(words[0]), words[1], Edn.parse(words[3].replace('_', ' '))));
        }
        return History.of(events);
    }

    private static Finding find(String model, String calls) {
        return new WhatHolds(Promises.of(model, KeyBy.NONE)).find(history(calls));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        register    | 0 write 1 1; 0 write 2 2; 1 read nil 2 | linearizable | none
        register    | 0 write 1 1; 0 write 2 2; 1 read nil 1 | sequential | convergence
        register    | 0 write 1 1; 0 write 2 2; 1 read nil 2; 1 read nil 1 | read-your-writes | monotonic-reads
        list-append | 0 txn [[:r_x_nil]_[:append_y_1]] [[:r_x_nil]_[:append_y_1]]; 1 txn [[:r_y_nil]_[:append_x_1]] [[:r_y_nil]_[:append_x_1]] | snapshot-isolation | repeatable-read
        """)
    void the_strongest_that_is_kept_is_told_with_the_weakest_that_is_broken(
            String model, String calls, String kept, String broken) {
        Finding finding = find(model, calls);

        assertThat((List<?>) finding.details().get(WhatHolds.KEPT)).asString().contains(kept.split(", "));
        if (broken.equals("none")) {
            assertThat(finding.verdict()).isInstanceOf(Valid.class);
        } else {
            assertThat((List<?>) finding.details().get("breaks")).asString().contains(broken);
            assertThat(((Invalid) finding.verdict()).witness().story())
                    .anySatisfy(line -> assertThat(line).startsWith(broken + ": "));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "register",
                "cas-register",
                "set",
                "set-full",
                "fifo-queue",
                "counter",
                "stack",
                "kv",
                "owner-mutex",
                "list-append",
                "rw-register"
            })
    void everything_has_promises_with_keys_and_without(String model) {
        for (KeyBy keyBy : List.of(KeyBy.NONE, KeyBy.VALUE_TUPLE)) {
            assertThat(new WhatHolds(Promises.of(model, keyBy))
                            .find(History.of())
                            .verdict())
                    .isNotInstanceOf(Invalid.class);
        }
    }

    @Test
    void what_can_only_be_asked_one_thing_says_so() {
        assertThatThrownBy(() -> Promises.of("unique-ids", KeyBy.NONE)).hasMessageContaining("give --model unique-ids");
    }

    @Test
    void a_process_that_misses_its_own_write_breaks_the_weak_guarantees_if_nil_means_absent() {
        History history = history("0 write 1 1; 0 read nil 1; 0 read nil nil");
        List<String> weak = List.of("read-your-writes", "session-guarantees", Causality.CAUSAL.word());
        for (boolean absent : new boolean[] {true, false}) {
            assertThat(Promises.of("register", KeyBy.NONE, absent))
                    .filteredOn(promise -> weak.contains(promise.name()))
                    .extracting(promise -> promise.checker().check(history).word())
                    .hasSameSizeAs(weak)
                    .containsOnly(absent ? "invalid" : "valid");
        }
    }
}
