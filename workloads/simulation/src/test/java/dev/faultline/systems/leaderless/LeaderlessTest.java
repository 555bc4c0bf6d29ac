package dev.faultline.systems.leaderless;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.node.leaderless.LeaderlessFactory;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderlessTest {
    private final Leaderless system = new Leaderless();

    /** @param given {@code registers=quorum read=all} */
    private Options options(String given) {
        Map<String, String> words = new HashMap<>();
        for (String word : given.split(" ")) {
            words.put(word.split("=")[0], word.split("=")[1]);
        }
        return Options.resolve(system.options(), words);
    }

    @ParameterizedTest
    @CsvSource({
        "register, registers=caspaxos, 3",
        "register, registers=log, 3",
        "register, registers=quorum, 4",
        "sessions, registers=caspaxos, 3",
        "queue, read=all, 3",
        "tasks, copies=1, 3",
        "set, copies=3, 4",
        "set, copies=5, 3",
        "set, write=all, 5",
        "counter, copies=1, 5",
        "register, registers=quorum read=one write=one sessions=bound, 5",
        "a-workload-of-a-user, registers=caspaxos, 4"
    })
    void of_five_nodes_so_many_must_go_on_serving_as_keep_what_the_workload_uses(
            String workload, String given, int quorum) {
        assertThat(system.quorum(5, workload, options(given))).isEqualTo(quorum);
    }

    @Test
    void whatever_the_program_can_be_told_can_be_chosen_for_a_run() {
        String all = catchThrowableOfType(
                        IllegalArgumentException.class,
                        () -> new LeaderlessFactory().create(1, Collections.emptySortedMap(), Map.of("?", "")))
                .getMessage();
        assertThat(all)
                .isEqualTo("no option \"?\" ("
                        + String.join(
                                ", ",
                                LeaderlessClusterOptions.all().stream()
                                        .map(Option::name)
                                        .sorted()
                                        .toList())
                        + ")");
    }
}
