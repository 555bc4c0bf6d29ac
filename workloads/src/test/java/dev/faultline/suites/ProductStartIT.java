package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Shard;
import dev.faultline.table.Row;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Faultline can install, load and kill each product. The verdict is left to the survey, because a product's bug must not stop a release. */
@ExtendWith(Containers.class)
@Tag("slow")
@Tag("release")
class ProductStartIT {
    static Stream<Named<Row>> products() {
        Set<String> seen = new HashSet<>();
        return TableIT.selected(Shard.slowRows().stream()
                        .filter(row -> row.note(Row.Note.RELEASE).isPresent()
                                && row.verdict().equals("valid"))
                        .filter(row -> !Shard.isOfReferenceCluster(row) && seen.add(row.system())))
                .map(row -> Named.of(row.getPayload().system(), row.getPayload()));
    }

    @ParameterizedTest(name = "{0}", quoteTextArguments = false)
    @MethodSource("products")
    @Execution(ExecutionMode.CONCURRENT)
    void a_product_serves_and_one_kill_is_proved(Row row, @TempDir Path results) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                "run", "--faults=kill", "--fault-limit=kill=1", "--targets=one", "--time-limit=12", "--seed=1"));
        for (String option : List.of("--system", "--workload", "--nodes", "--option")) {
            row.values(option).forEach(value -> words.add(option + "=" + value));
        }

        Harness run = Harness.run(results, words.toArray(String[]::new));

        assertThat(run.exitCode()).as(run.output()).isBetween(0, 2);
        assertThat(run.verdict().operations().values()).anyMatch(counts -> counts.ok() > 0);
        assertThat(run.faults().faults())
                .isNotEmpty()
                .allMatch(fault -> fault.proof() != null && fault.proof().proved());
    }
}
