package dev.faultline.systems.redis;

import dev.faultline.harness.cluster.Node;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Queries individual servers and sentinels. Each query opens a new connection, because one from before a partition
 * would not reflect the current state.
 */
final class RedisStatus {

    /**
     * A server's reply to ROLE.
     *
     * @param primary whether it claims to be the primary
     * @param follows the address of its primary; empty for a primary
     * @param linked for a replica, whether it is connected to its primary
     * @param replicas for a primary, the addresses of its connected replicas
     */
    record Role(Node node, boolean primary, String follows, boolean linked, List<String> replicas) {
        @Override
        public String toString() {
            return primary ? node + " is a primary" : node + " follows " + follows + (linked ? "" : ", not linked");
        }
    }

    /**
     * A sentinel's view of the primary.
     *
     * @param primary the primary's address
     * @param flags exactly {@code master} if the sentinel considers the primary healthy
     * @param replicas how many replicas the sentinel knows
     * @param others how many other sentinels it knows
     */
    record SentinelView(Node node, String primary, String flags, int replicas, int others) {
        @Override
        public String toString() {
            return "sentinel of " + node + " names " + primary + " (" + flags + ", " + replicas + " replicas, " + others
                    + " other sentinels)";
        }
    }

    Optional<Role> role(Node node, Duration timeout) {
        return query(node, Redis.PORT, timeout, jedis -> role(node, jedis.role()));
    }

    /** Whether a reply to ROLE is a primary's. */
    static boolean isPrimary(List<?> reply) {
        return text(reply.get(0)).equals("master");
    }

    static Role role(Node node, List<Object> reply) {
        if (isPrimary(reply)) {
            List<String> replicas = ((List<?>) reply.get(2))
                    .stream().map(replica -> text(((List<?>) replica).get(0))).toList();
            return new Role(node, true, "", true, replicas);
        }
        boolean linked = text(reply.get(3)).equals("connected");
        return new Role(node, false, text(reply.get(1)), linked, List.of());
    }

    Optional<SentinelView> sentinel(Node node, Duration timeout) {
        return query(
                node, Redis.SENTINEL_PORT, timeout, jedis -> view(node, jedis.sentinelMaster(RedisConfigFiles.GROUP)));
    }

    private static SentinelView view(Node node, Map<String, String> reply) {
        return new SentinelView(
                node,
                reply.getOrDefault("ip", ""),
                reply.getOrDefault("flags", ""),
                Integer.parseInt(reply.getOrDefault("num-slaves", "0")),
                Integer.parseInt(reply.getOrDefault("num-other-sentinels", "0")));
    }

    private static String text(@Nullable Object reply) {
        return reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : String.valueOf(reply);
    }

    static <T> Optional<T> query(Node node, int port, Duration timeout, Function<Jedis, T> query) {
        try (Jedis jedis =
                RedisEndpoint.at(URI.create("redis://" + node.endpoint(port))).open(timeout)) {
            return Optional.of(query.apply(jedis));
        } catch (JedisException e) {
            return Optional.empty(); // no response, or an error such as LOADING
        }
    }
}
