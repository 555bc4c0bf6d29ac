package dev.faultline.harness.fault.trap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.trap.TrapSpec.EveryCatchUp;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrapParserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            every-write                                                         | CallSearch
            reset every-call                                                    | CallSearch
            race before api/db INSERT orders 2                                  | CallChain
            reset after api/db COMMIT then kill after api/db SELECT a = empty   | CallChain
            every-migration-call                                                | EveryMigrationCall
            race every-migration-call                                           | EveryMigrationCall
            kill after app/db COMMIT 3 during upgrade                           | MigrationTrap
            kill after app/db ALTER notes 2 = empty during upgrade              | MigrationTrap
            race before app/db COMMIT during upgrade                            | MigrationTrap
            kill sync log 1 during upgrade                                      | ProvokedTrap
            lose everywhere                                                     | Everywhere
            torn@follower sync wal/*.wal 3 during restart                       | ProvokedTrap
            every-catch-up                                                      | EveryCatchUp
            lose every-catch-up                                                 | EveryCatchUp
            none during catch-up-20+laggard                                     | CatchUpTrap
            kill-both first-write version-#/log.# 1 during catch-up-20+alone    | CatchUpTrap
            reset middle of message 2 during catch-up-600+cut+restart           | CatchUpTrap
            defragment end of message 1 during catch-up-3000                    | CatchUpTrap
            lose sync wal/*.wal 3 after message 1 during catch-up-600+restart   | CatchUpTrap
            kill first-write log.#                                              | Plain
            lose@n1 sync db 2 first-start                                       | Plain
            kill log slow  during lag-5                                         | Plain
            kill leader-change                                                  | Plain
            """)
    void a_trap_has_one_form_and_prints_as_it_was_read(String text, String form) {
        TrapSpec trap = TrapParser.parse(text);

        assertThat(trap.getClass().getSimpleName()).isEqualTo(form);
        assertThat(trap.text()).isEqualTo(text);
    }

    @Test
    void the_occurrence_and_the_order_of_features_are_optional() {
        assertThat(TrapParser.parse(" kill  sync db during catch-up-9+restart+cut")
                        .text())
                .isEqualTo("kill sync db 1 during catch-up-9+cut+restart");
    }

    @Test
    void a_search_of_catch_ups_has_the_usual_faults_unless_it_names_one() {
        assertThat(TrapParser.parse("every-catch-up", EveryCatchUp.class).faults())
                .isEqualTo(SecondFault.USUAL);
        assertThat(TrapParser.parse("lose every-catch-up", EveryCatchUp.class).faults())
                .containsExactly(new SecondFault("lose"));
    }

    @Test
    void a_stored_trap_with_the_old_name_of_a_lag_is_a_catch_up() {
        Traps traps = TestSettings.fromTexts(Map.of("--trap", List.of("lose@follower write log 3 during lag-1000")))
                .get(Setting.TRAP);

        assertThat(traps.forceCatchUps()).isTrue();
        assertThat(traps.texts()).containsExactly("lose write log 3 during catch-up-1000");
    }
}
