package dev.faultline.systems.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.WindowSums.Sums;
import dev.faultline.harness.client.WindowSums.Window;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.Door;
import dev.faultline.systems.NoShell;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static Door answering(int status, String body) throws IOException {
        return new Door("page", socket -> {
            try (Scanner request = new Scanner(socket.getInputStream(), UTF_8)) {
                request.findWithinHorizon("\r\n\r\n", 0);
                socket.getOutputStream().write(("HTTP/1.0 " + status + " Any\r\n\r\n" + body).getBytes(UTF_8));
            }
        });
    }

    private static JsonEndpoint page(Door door) {
        return new JsonEndpoint(new Node("n2", "127.0.0.1", new NoShell()), door.port(), "/sums");
    }

    @ParameterizedTest
    @CsvSource({"5000, true", "5001, false", ", false"})
    void it_has_recovered_only_when_the_page_knows_that_it_lags_little(@Nullable Long lag, boolean well)
            throws Exception {
        String told = lag == null ? "" : ", \"lagMillis\": " + lag;
        try (Door door = answering(200, "{\"offsets\": [0, 2], \"windows\": [[1, 5, 2, 30]]" + told + "}")) {
            assertThat(PipelineClient.shownBy(page(door), PATIENCE))
                    .isEqualTo(new Sums(List.of(0L, 2L), List.of(new Window(1, 5, 2, 30)), lag));
            assertThat(Pipeline.lagging(page(door), PATIENCE).isEmpty()).isEqualTo(well);
        }
    }

    @ParameterizedTest
    @CsvSource({"503, Redis does not answer", "200, ''", "200, '{\"offsets\": [1], \"windows\": ['"})
    void an_answer_that_is_not_whole_is_never_taken_for_sums(int status, String body) throws IOException {
        try (Door door = answering(status, body)) {
            assertThatThrownBy(() -> PipelineClient.shownBy(page(door), PATIENCE))
                    .isInstanceOf(DefiniteFailure.class);
        }
    }

    @Test
    void a_watermark_is_refused_where_it_would_do_nothing() {
        Pipeline pipeline = new Pipeline();
        Options options = Options.resolve(pipeline.options(), Map.of("sink", "add", "watermark", "5"));

        assertThatThrownBy(() -> pipeline.requireConsistent(options))
                .hasMessageStartingWith("watermark: requires sink=set");
    }
}
