package dev.faultline.systems.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.Node;
import dev.faultline.systems.NoShell;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class RingTest {
    private static final Node FIRST = new Node("n1", "10.0.0.11", new NoShell());
    private static final Node SECOND = new Node("n2", "10.0.0.12", new NoShell());

    private static Map<?, ?> read(RingConfiguration ring, Node node) {
        return (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(ring.configuration(node));
    }

    @Test
    void nodes_share_the_ring_evenly_and_know_each_other_from_the_start() {
        RingConfiguration ring = new RingConfiguration(List.of(FIRST, SECOND), "batch", "v2");
        Map<?, ?> first = read(ring, FIRST);
        Map<?, ?> second = read(ring, SECOND);
        assertThat(first.get("initial_token")).isEqualTo("-9223372036854775808");
        assertThat(second.get("initial_token")).isEqualTo("0");
        assertThat(second.get("listen_address")).isEqualTo("10.0.0.12");
        assertThat(first.get("seed_provider")).isEqualTo(second.get("seed_provider"));
        assertThat(first.get("seed_provider").toString()).contains("10.0.0.11,10.0.0.12");
    }

    @Test
    void a_period_is_said_where_writes_are_synced_periodically_and_only_there() {
        assertThat(read(new RingConfiguration(List.of(FIRST), "batch", "v2"), FIRST)
                        .get("commitlog_sync_period"))
                .isNull();
        assertThat(read(new RingConfiguration(List.of(FIRST), "periodic", "v2"), FIRST)
                        .get("commitlog_sync_period"))
                .isEqualTo("10s");
    }

    @Test
    void a_node_outside_has_no_place() {
        assertThatThrownBy(() -> new RingConfiguration(List.of(FIRST), "batch", "v1").configuration(SECOND))
                .hasMessageContaining("n2");
    }
}
