package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.ProviderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterCreationRetryTest {
    private final ClusterCreationRetry once = ClusterCreationRetry.of(Map.of(ClusterCreationRetry.VARIABLE, "1"));
    private final List<String> reported = new ArrayList<>();
    private int attempts;

    private String failingAtFirst(int failures) {
        if (++attempts <= failures) {
            throw new ProviderException("cannot create the cluster: attempt " + attempts, null);
        }
        return "cluster";
    }

    @Test
    void a_cluster_that_the_engine_failed_to_make_is_requested_again_and_the_retry_is_reported() {
        assertThat(once.make(() -> failingAtFirst(1), reported::add)).isEqualTo("cluster");
        assertThat(reported)
                .containsExactly("!!! INFRASTRUCTURE RETRY 1 of 1: cannot create the cluster: attempt 1 !!!");
    }

    @Test
    void the_failure_of_the_last_attempt_is_thrown() {
        assertThatThrownBy(() -> once.make(() -> failingAtFirst(2), reported::add))
                .hasMessage("cannot create the cluster: attempt 2");
        assertThat(reported).hasSize(1);
    }

    @Test
    void other_failures_are_never_retried() {
        assertThatThrownBy(() -> once.make(
                        () -> {
                            attempts++;
                            throw new IllegalStateException("a bug");
                        },
                        reported::add))
                .hasMessage("a bug");
        assertThat(attempts).isOne();
        assertThat(reported).isEmpty();
    }

    @Test
    void nothing_is_retried_by_default() {
        assertThatThrownBy(() -> ClusterCreationRetry.of(Map.of()).make(() -> failingAtFirst(1), reported::add))
                .hasMessage("cannot create the cluster: attempt 1");
    }

    @Test
    void a_bad_limit_is_refused_with_the_allowed_values() {
        assertThatThrownBy(() -> ClusterCreationRetry.of(Map.of(ClusterCreationRetry.VARIABLE, "-1")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("FAULTLINE_CLUSTER_RETRIES: must be 0 to 9, not \"-1\"");
    }
}
