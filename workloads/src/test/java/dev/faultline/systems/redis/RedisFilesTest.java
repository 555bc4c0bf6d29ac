package dev.faultline.systems.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.time.Seed;
import dev.faultline.sim.SimulationProvider;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RedisFilesTest {

    /** What the server on the second of three nodes begins with. */
    private static List<String> server(Map<String, String> given) {
        try (Cluster cluster = new SimulationProvider().seeded(new Seed(1)).provide("files", 3, Ports.client(1))) {
            Options options = Options.resolve(new Redis().options(), given);
            return RedisConfigFiles.of(cluster.nodes().get(1), cluster, options)
                    .server()
                    .lines()
                    .toList();
        }
    }

    @Test
    void what_is_acknowledged_is_on_disk_unless_asked_otherwise() {
        assertThat(server(Map.of())).contains("appendonly yes", "appendfsync always");
        assertThat(server(Map.of("appendfsync", "everysec")))
                .contains("appendonly yes", "appendfsync everysec")
                .doesNotContain("appendfsync always");
    }

    @Test
    void a_primary_that_few_follow_takes_writes_only_where_durability_is_none() {
        assertThat(server(Map.of())).noneMatch(line -> line.startsWith("min-replicas"));
        assertThat(server(Map.of("durability", "wait"))).contains("min-replicas-to-write 1");
    }

    @Test
    void all_but_the_first_follow_it() {
        assertThat(server(Map.of()))
                .filteredOn(line -> line.startsWith("replicaof "))
                .hasSize(1);
    }
}
