package dev.faultline.systems.redis;

import dev.faultline.systems.redis.Shard.Server;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * One server's view of the cluster.
 *
 * @param serves whether it considers the cluster up and, if it is a replica, is connected to its primary
 */
record ClusterView(Server server, boolean serves, List<Member> members) {
    private static final Set<String> HEALTHY = Set.of("myself", "master", "slave", "nofailover");

    /** A line of CLUSTER NODES: {@code id address@bus flags primary ping pong epoch link slots...}. */
    record Member(String address, boolean primary, boolean well, long epoch) {
        static Member of(String line) {
            String[] fields = line.split(" ", -1);
            List<String> flags = List.of(fields[2].split(",", -1));
            return new Member(
                    fields[1].substring(0, fields[1].indexOf('@')),
                    flags.contains("master"),
                    HEALTHY.containsAll(flags) && fields[7].equals("connected"),
                    Long.parseLong(fields[6]));
        }
    }

    /** Empty when it does not answer. */
    static Optional<ClusterView> of(Server server, Duration timeout) {
        return RedisStatus.query(
                server.node(),
                server.port(),
                timeout,
                jedis -> new ClusterView(
                        server,
                        jedis.clusterInfo().contains("cluster_state:ok")
                                && RedisStatus.role(server.node(), jedis.role()).linked(),
                        jedis.clusterNodes().lines().map(Member::of).toList()));
    }

    /** The epoch in which the server claims to be a primary; empty for a replica. */
    Optional<Long> leads() {
        return Optional.ofNullable(primaries().get(server.address()));
    }

    /** Epochs by address. */
    private Map<String, Long> primaries() {
        Map<String, Long> primaries = new TreeMap<>();
        members.stream().filter(Member::primary).forEach(member -> primaries.put(member.address(), member.epoch()));
        return primaries;
    }

    /** Returns why these shards do not form a healthy cluster, or empty if they do. */
    static Optional<String> amiss(List<Shard> shards, List<ClusterView> views) {
        List<Server> silent = shards.stream()
                .flatMap(shard -> shard.servers().stream())
                .filter(server -> views.stream().noneMatch(view -> view.server.equals(server)))
                .toList();
        if (!silent.isEmpty()) {
            return Optional.of("no answer from " + silent);
        }
        Map<String, Long> primaries = views.get(0).primaries();
        for (ClusterView view : views) {
            long healthy = view.members.stream().filter(Member::well).count();
            if (healthy != views.size()) {
                return Optional.of(view.server + " can reach only " + healthy + " of " + views.size() + " servers");
            }
            if (!view.serves) {
                return Optional.of(view.server + " reports the cluster as down, or is not connected to its primary");
            }
            if (!view.primaries().equals(primaries)) {
                return Optional.of("the servers disagree about the primaries and their epochs: " + primaries + ", "
                        + view.primaries());
            }
        }
        return primaries.size() == shards.size()
                        && Set.copyOf(primaries.values()).size() == shards.size()
                ? Optional.empty()
                : Optional.of("the shards do not each have one primary with a unique epoch: " + primaries);
    }
}
