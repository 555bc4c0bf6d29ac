package dev.faultline.systems.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Sets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Against two lone servers on the loopback: when a request goes out again, and what is known of one that did not succeed. */
@Timeout(60)
class RouterTest {
    private static final String ADD = "SADD set/" + UsedHashSlots.tag(0) + "0 0";

    private final LoneRedis first = new LoneRedis();
    private final LoneRedis other = new LoneRedis();
    private final SlotRouter router = new SlotRouter(address(first), false, Duration.ofSeconds(5));
    private final ClusterSets set = new ClusterSets(router);

    RouterTest() throws Exception {}

    private static String address(LoneRedis server) {
        return "127.0.0.1:" + server.port();
    }

    @AfterEach
    void close() throws IOException {
        router.close();
        first.close();
        other.close();
    }

    @Test
    void a_slot_that_has_moved_is_asked_for_at_its_new_place_from_then_on() throws Exception {
        first.error = "MOVED 910 " + address(other);
        set.add(0);
        set.add(0);
        assertThat(first.requests).containsExactly("PING", ADD);
        assertThat(other.requests).containsExactly("PING", ADD, ADD);
    }

    @Test
    void a_slot_that_is_moving_is_asked_for_at_its_source_each_time() throws Exception {
        first.error = "ASK 910 " + address(other);
        set.add(0);
        set.add(0);
        assertThat(first.requests).containsExactly("PING", ADD, ADD);
        assertThat(other.requests).containsExactly("PING", "ASKING", ADD, "ASKING", ADD);
    }

    @Test
    void registers_follow_too() throws Exception {
        first.error = "ASK 910 " + address(other);
        ClusterRegisters registers = new ClusterRegisters(router);
        assertThat(registers.read("1")).isNull();
        registers.write("1", 5);
        assertThat(registers.compareAndSet("1", 4, 6)).isFalse();
        assertThat(registers.compareAndSet("1", 5, 7)).isTrue();
        assertThat(registers.read("1")).isEqualTo(7L);
    }

    @Test
    void servers_that_point_at_each_other_have_done_nothing() {
        first.error = "MOVED 910 " + address(other);
        other.error = "MOVED 910 " + address(first);
        assertThatThrownBy(() -> set.add(0)).isInstanceOf(DefiniteFailure.class).hasMessageStartingWith("MOVED");
    }

    @Test
    void nothing_is_sent_to_a_dead_server_and_its_slot_is_looked_for_anew() throws Exception {
        first.error = "MOVED 910 " + address(other);
        other.breaksTheConnection = true;
        assertThatThrownBy(() -> set.add(0)).isInstanceOf(DefiniteFailure.class);
        first.error = null;
        set.add(0);
        assertThat(other.requests).containsExactly("PING");
    }

    @Test
    void a_connection_that_breaks_leaves_open_what_happened_and_nothing_is_sent_again() {
        first.breaksTheConnection = true;
        assertThatThrownBy(() -> set.add(0)).isNotInstanceOf(DefiniteFailure.class);
        assertThat(first.requests).containsExactly("PING", ADD);
    }

    @Test
    void a_write_that_no_replica_confirms_may_last_or_not() throws Exception {
        first.replicas = 0;
        try (Sets durable = new ClusterSets(new SlotRouter(address(first), true, Duration.ofSeconds(5)))) {
            assertThatThrownBy(() -> durable.add(0)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void the_first_register_lies_in_the_shard_of_the_leader() {
        assertThat(JedisClusterCRC16.getSlot(ClusterRegisters.tag("0")))
                .isLessThan(UsedHashSlots.first(1, UsedHashSlots.USED));
    }

    @Test
    void every_shard_of_any_cluster_begins_with_a_slot_that_is_used() {
        List<Integer> slots = IntStream.range(0, UsedHashSlots.USED)
                .mapToObj(i -> JedisClusterCRC16.getSlot("set/" + UsedHashSlots.tag(i)))
                .toList();
        assertThat(slots).isEqualTo(UsedHashSlots.used());
        for (int shards = 3; shards <= new RedisCluster().nodes().most(); shards++) {
            for (int shard = 0; shard < shards; shard++) {
                int from = UsedHashSlots.first(shard, shards);
                int to = UsedHashSlots.first(shard + 1, shards);
                assertThat(slots).anyMatch(slot -> from <= slot && slot < to);
            }
        }
    }
}
