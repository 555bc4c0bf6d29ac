package dev.faultline.checkers.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.Budget;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import org.junit.jupiter.api.Test;

class ModelCheckTest {
    private static final History STALE_READ = History.of(
            Event.invoke(0, "write", 1L),
            Event.ok(0, "write", 1L),
            Event.invoke(0, "write", 2L),
            Event.ok(0, "write", 2L),
            Event.invoke(1, "read", null),
            Event.ok(1, "read", 1L));

    @Test
    void the_consistency_model_decides_whether_a_stale_read_is_a_violation() {
        assertThat(ModelCheck.of("register").check(STALE_READ)).isInstanceOf(Invalid.class);
        ModelCheck sequential =
                ModelCheck.builder().model("register").consistency("sequential").build();
        assertThat(sequential.check(STALE_READ)).isInstanceOf(Valid.class);
    }

    @Test
    void without_a_model_it_is_detected() {
        PreparedCheck prepared = ModelCheck.builder().build().prepare(STALE_READ);

        assertThat(prepared.detected().orElseThrow()).contains("register");
        assertThat(prepared.find(Budget.DEFAULT, early -> {}).verdict()).isInstanceOf(Invalid.class);
        assertThat(prepared.explainer(Budget.DEFAULT)).isPresent();
        assertThat(ModelCheck.of("register").prepare(STALE_READ).detected()).isEmpty();
    }

    @Test
    void an_option_that_does_not_fit_the_detected_model_gives_unknown() {
        assertThat(ModelCheck.builder().option("total", "100").build().check(STALE_READ))
                .isInstanceOf(Unknown.class);
    }

    @Test
    void an_empty_history_is_valid_under_no_model() {
        assertThat(ModelCheck.models())
                .isNotEmpty()
                .allSatisfy(model ->
                        assertThat(ModelCheck.of(model).check(History.of())).isInstanceOf(Unknown.class));
    }

    @Test
    void a_builder_does_not_change_what_it_has_built() {
        ModelCheck.Builder builder = ModelCheck.builder().model("register");
        ModelCheck built = builder.build();
        builder.option("total", "100").consistency("sequential");

        assertThat(built.check(STALE_READ)).isInstanceOf(Invalid.class);
    }

    @Test
    void models_list_their_options() {
        assertThat(ModelCheck.options("bank"))
                .containsExactly("accounts", "balance", "final-balances", "overdrafts", "sagas", "total");
        assertThat(ModelCheck.options("owner-mutex")).containsExactly("owner");
        assertThat(ModelCheck.options("register")).isEmpty();
    }
}
