package dev.faultline.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.time.Dice;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Faults left out where a failure shows in some runs only. */
class FewerFaultsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");

    /** One after the other, each kills another node for 4 s. */
    private static List<Scheduled> kills() {
        return IntStream.rangeClosed(1, 4)
                .mapToObj(i -> new Scheduled(
                        i,
                        Faults.named("kill").draw("nodes", new TreeSet<>(List.of("n" + i)), NODES, new Seed(i).dice()),
                        Duration.ofSeconds(10L * i),
                        Duration.ofSeconds(4)))
                .toList();
    }

    private static List<String> targets(List<Scheduled> faults) {
        return faults.stream().map(fault -> fault.fault().targets().first()).toList();
    }

    @Test
    void the_one_that_is_needed_is_left_however_rarely_it_shows() throws InterruptedException {
        Dice dice = new Seed(7).dice();
        FewerFaults fewer =
                new FewerFaults(faults -> targets(faults).contains("n3") && dice.below(10) < 7, () -> false);
        FewerFaults.Left left = fewer.left(kills()).orElseThrow();
        assertThat(targets(left.faults())).containsExactly("n3");
        assertThat(left.faults().get(0).hold()).isLessThan(Duration.ofSeconds(4));
        assertThat(left.minimal()).isTrue();
        assertThat(left.rate().orElseThrow().runs()).isEqualTo(FewerFaults.PASSES);
    }

    @Test
    void what_does_not_fail_again_is_not_made_smaller() throws InterruptedException {
        List<List<Scheduled>> runs = new ArrayList<>();
        Optional<FewerFaults.Left> left = new FewerFaults(
                        faults -> {
                            runs.add(faults);
                            return false;
                        },
                        () -> false)
                .left(kills());
        assertThat(left).isEmpty();
        assertThat(runs).hasSize(FewerFaults.PASSES);
    }

    @Test
    void when_the_time_is_up_the_least_so_far_is_no_minimum() throws InterruptedException {
        List<List<Scheduled>> runs = new ArrayList<>();
        FewerFaults.Left left = new FewerFaults(faults -> runs.add(faults), () -> runs.size() == 2)
                .left(kills())
                .orElseThrow();
        assertThat(targets(left.faults())).containsExactly("n2", "n3", "n4");
        assertThat(left.minimal()).isFalse();
        assertThat(left.rate()).isEmpty();
    }

    @Test
    void the_faults_after_the_violation_are_dropped_in_one_step() throws InterruptedException {
        List<List<Scheduled>> runs = new ArrayList<>();
        FewerFaults.Left left =
                new FewerFaults(runs::add, () -> false).left(kills(), List.of()).orElseThrow();
        assertThat(left.faults()).isEmpty();
        assertThat(runs).allMatch(List::isEmpty);
    }
}
