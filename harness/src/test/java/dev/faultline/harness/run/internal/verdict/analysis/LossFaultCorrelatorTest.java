package dev.faultline.harness.run.internal.verdict.analysis;

import static dev.faultline.harness.run.Recorded.faults;
import static dev.faultline.harness.run.Recorded.nanos;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.Linearizability;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.model.CasRegister;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Losses;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.store.FaultsRecord.Window;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // The short constructors of earlier releases must keep working.
class LossFaultCorrelatorTest {
    private static final Window KILL = fault("F1", "kill", "n2", 5_050);
    private static final Window CUT = fault("F2", "partition", "n3", 12_050);

    /** An add is acknowledged every 100 ms for 20 s. */
    private static final History ADDS = adds();

    private static History adds() {
        Recorded adds = new Recorded();
        for (long at = 100; at <= 20_000; at += 100) {
            adds.ok(0, at - 10, at, "add", at, at);
        }
        return adds.history();
    }

    private static Window fault(String name, String kind, String node, long at) {
        List<String> none = List.of();
        return new Window(
                name,
                kind,
                "one",
                kind + " " + node,
                List.of(node),
                List.of(),
                List.of(),
                none,
                none,
                nanos(at - 100),
                nanos(at),
                nanos(at + 2_900),
                nanos(at + 3_000),
                1,
                null,
                null);
    }

    /** The witness cites only the first five losses. */
    private static FaultContextExplainer story(LongPredicate lostAtMillis) {
        List<Operation> lost = ADDS.operations().stream()
                .filter(add -> lostAtMillis.test(add.completedAt() / 1_000_000))
                .toList();
        Invalid invalid = (Invalid) new Losses(ADDS.operations(), lost).verdict();
        return new FaultContextExplainer(invalid.witness(), lost, faults(KILL, CUT), ADDS);
    }

    @Test
    void losses_just_before_a_kill_are_explained_by_it() {
        FaultContextExplainer story = story(at -> at >= 4_300 && at <= 5_000 && at != 4_600);

        assertThat(story.sentence())
                .endsWith("; all 7 lost operations were acknowledged in the 0.8 s before n2 was killed (F1)");
        assertThat(story.rest()).isEmpty();
    }

    @Test
    void the_loss_of_everything_before_a_kill_is_explained_by_it() {
        assertThat(story(at -> at <= 5_000).sentence()).endsWith("in the 5.0 s before n2 was killed (F1)");
    }

    @Test
    void the_loss_of_everything_since_a_kill_is_explained_by_it() {
        FaultContextExplainer story = story(at -> at > 4_800);

        assertThat(story.sentence())
                .endsWith("; the last operation that survived was acknowledged in the 0.3 s before n2 was killed"
                        + " (F1), and all later ones were lost, even after that fault had ended");
        assertThat(story.rest()).isEmpty();
    }

    @Test
    void losses_during_a_fault_are_not_blamed_on_the_next_one() {
        assertThat(story(at -> at > 6_000 && at < 8_000).sentence())
                .endsWith("were acknowledged while F1 (kill n2) was active");
    }

    @Test
    void each_of_several_faults_gets_its_losses_and_a_stray_loss_is_counted() {
        assertThat(story(at -> (at > 4_500 && at <= 5_000) || at == 12_000 || at == 19_000)
                        .sentence())
                .endsWith(
                        "; 6 of the 7 lost operations were acknowledged close to a fault: 5 in the 0.5 s before n2 was"
                                + " killed (F1), 1 in the 0.1 s before F2 (partition n3) began");
    }

    @Test
    void losses_that_reach_far_back_are_not_called_close_to_a_fault() {
        assertThat(story(at -> at <= 12_000).sentence())
                .endsWith("; every operation that was acknowledged in the first 12.0 s of the run was lost");
        assertThat(story(at -> (at > 1_000 && at <= 5_000) || at == 12_000).sentence())
                .contains("acknowledged before or during a fault: 40 in the 4.0 s before n2 was killed");
    }

    @Test
    void no_fault_is_blamed_for_losses_that_ended_long_before_it_or_never_ended() {
        for (FaultContextExplainer story :
                List.of(story(at -> at < 2_000), story(at -> true), story(at -> at > 16_000))) {
            assertThat(story.sentence()).doesNotContain("acknowledged in", "while", "close to");
            assertThat(story.rest()).noneMatch(line -> line.contains("no fault was active"));
        }
    }

    @Test
    void random_losses_are_rarely_blamed_on_a_fault() {
        long blamed = IntStream.range(0, 500)
                .filter(seed -> {
                    Random random = new Random(seed);
                    List<Integer> lost =
                            random.ints(1 + seed % 20, 1, 201).boxed().toList();
                    return story(at -> lost.contains((int) at / 100)).sentence().contains("; ");
                })
                .count();

        assertThat(blamed).isLessThan(25);
    }

    private static List<String> registerStory(long writtenAt, long readAt, Window... windows) {
        History history = new Recorded()
                .write(0, 100, 110, "a", 1)
                .write(0, writtenAt - 10, writtenAt, "a", 2)
                .read(1, readAt, readAt + 10, "a", 1L)
                .history();
        Invalid invalid =
                (Invalid) Linearizability.of(new CasRegister()).perKey().check(history);
        return LinearizabilityExplainer.rest((LinearizabilityWitness) invalid.witness(), 0, faults(windows));
    }

    @Test
    void a_write_that_a_read_missed_is_related_to_a_fault_only_if_that_came_between_them() {
        assertThat(registerStory(4_900, 9_000, KILL))
                .contains("that write was acknowledged in the 0.2 s before n2 was killed (F1)");
        assertThat(registerStory(4_900, 4_910, KILL)).noneMatch(line -> line.contains("killed"));
        assertThat(registerStory(1_000, 16_000, KILL, CUT)).noneMatch(line -> line.contains("killed"));
    }
}
