package dev.faultline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.run.internal.executor.TestExecutor;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TemporaryFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.internal.EvidenceTableRecord;
import dev.faultline.harness.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Compares the verdicts of generated services with their {@link GridTruth}. {@code -Dfaultline.grid=N} sets the number of cases,
 * {@code -Dfirst=N} the first seed, and {@code -Dfaultline.grid.release=0.6} applies the rules of that release.
 */
class VerdictGridTest {
    private static final int SAMPLE = 150;

    private record Result(GridCase spec, GridTruth truth, VerdictRecord verdict, String periods) {
        boolean isValid() {
            return verdict.kind() == VerdictKind.VALID;
        }

        boolean isWrong() {
            return isValid() ? truth == GridTruth.BROKEN : truth == GridTruth.SOUND;
        }

        @Override
        public String toString() {
            return truth + " " + spec + ": " + verdict.verdict() + (isValid() ? "" : ": " + verdict.sentence())
                    + periods;
        }
    }

    private static Result run(int seed) {
        GridCase spec = GridCase.of(seed);

        GridService service = GridService.of(spec);
        SimulationProvider provider = new SimulationProvider().preparedBy(service::runIn);
        try (TemporaryFolder folder = TemporaryFolder.create("grid")) {
            VerdictRecord verdict = new TestExecutor(
                            spec.test(service, provider), provider, new RunFolder(folder.path()), Clock.system())
                    .checkInMemory();
            return new Result(spec, GridTruth.of(service), verdict, periods(new RunFolder(folder.path())));
        } catch (InterruptedException | RuntimeException e) {
            throw new AssertionError(spec.toString(), e);
        }
    }

    private static String periods(RunFolder run) {
        return EvidenceTableRecord.read(run).stream()
                .flatMap(table -> table.periods().stream())
                .map(period -> "\n  " + period.title() + ", until " + period.to() / 1_000_000 + " ms: "
                        + period.result() + ", " + period.observation())
                .collect(Collectors.joining());
    }

    /** Rare combinations, which a sample would miss. Most of their outages begin just before a fault, or span one. */
    @Test
    void outages_at_the_edges_of_periods_get_the_right_verdict() {
        assertThat(IntStream.of(
                                173, 193, 247, 283, 345, 447, 452, 490, 508, 543, 682, 810, 856, 859, 940, 1010, 1039,
                                1080, 1083, 1120, 1095, 1422, 2589)
                        .mapToObj(VerdictGridTest::run))
                .filteredOn(Result::isWrong)
                .isEmpty();
    }

    @Test
    void a_thousand_cases_have_every_pair_of_values() {
        List<List<Object>> cases =
                IntStream.range(0, 1000).mapToObj(GridCase::values).toList();
        for (int one = 0; one < GridCase.DIMENSIONS.size(); one++) {
            for (int other = 0; other < one; other++) {
                Set<List<Object>> pairs = new HashSet<>();
                for (List<Object> values : cases) {
                    pairs.add(List.of(values.get(one), values.get(other)));
                }
                assertThat(pairs)
                        .hasSize(Set.copyOf(GridCase.DIMENSIONS.get(one)).size()
                                * Set.copyOf(GridCase.DIMENSIONS.get(other)).size());
            }
        }
    }

    @Test
    void no_broken_service_passes_and_nearly_all_sound_ones_do() {
        int first = Integer.getInteger("first", 0);
        List<Result> results = IntStream.range(first, first + Integer.getInteger("faultline.grid", SAMPLE))
                .parallel()
                .mapToObj(VerdictGridTest::run)
                .toList();
        Map<GridTruth, List<Result>> byTruth =
                new TreeMap<>(results.stream().collect(Collectors.groupingBy(Result::truth)));
        results.stream().filter(Result::isWrong).forEach(System.out::println);
        byTruth.forEach((truth, some) -> System.out.println(
                truth + ": " + some.stream().filter(Result::isValid).count() + " of " + some.size() + " are VALID"));

        assertThat(byTruth.get(GridTruth.BROKEN)).filteredOn(Result::isValid).isEmpty();
        List<Result> sound = byTruth.getOrDefault(GridTruth.SOUND, List.of());
        assertThat(sound).filteredOn(Result::isWrong).hasSizeLessThanOrEqualTo(Math.max(1, sound.size() / 100));
    }
}
