package dev.faultline.systems.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Queries the members' versions and implements etcd's upgrade rules
 * (https://etcd.io/docs/v3.6/upgrades/upgrading-etcd). A cluster with two adjacent minor versions operates at the older
 * one, until a few seconds after its last member is upgraded. After that, only 3.6 and later can downgrade, and only on
 * request.
 */
record EtcdUpgradeRules(EtcdStatus status) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration MIGRATE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(200);

    private static final Pattern VERSION_LINE = Pattern.compile("etcd Version: *(\\S+)");

    /** An upgrade from 3.5 to 3.6 needs a minimum patch release (https://etcd.io/blog/2025/zombie_members_upgrade). */
    private static final int NEEDS_PATCH = 5;

    private static final int PATCH = 26;

    /** The first minor version of etcd 3 that supports downgrades. */
    private static final int RETURNS_SINCE = 6;

    /**
     * The versions that a member reports.
     *
     * @param server the member's own version
     * @param cluster the version at which the cluster operates
     * @param storage the version of the member's data format; empty before 3.6
     */
    record Told(String server, String cluster, String storage) {
        static Told parse(JsonNode reply) {
            return new Told(
                    reply.path("etcdserver").asText(),
                    reply.path("etcdcluster").asText(),
                    reply.path("storage").asText());
        }

        boolean isSettled() {
            return minor(server) == minor(cluster);
        }
    }

    /** Returns 6 for {@code 3.6.5}, or -1 if there is no minor version, as when a cluster has not agreed on one yet. */
    static int minor(String version) {
        String[] parts = version.split("\\.");
        return parts.length < 2 || !parts[1].matches("\\d{1,4}") ? -1 : Integer.parseInt(parts[1]);
    }

    /**
     * Returns why a member cannot change to another version.
     *
     * @param program the version output of the new binary, which starts like {@code etcd Version: 3.6.5}
     */
    static Optional<String> hindrance(String now, String program) {
        Matcher matcher = VERSION_LINE.matcher(program);
        if (!matcher.find()) {
            return Optional.of("its binary does not report a version");
        }
        String next = matcher.group(1);
        if (minor(next) < minor(now) || minor(next) > minor(now) + 1) {
            return Optional.of("etcd can upgrade only to the next minor version, not from " + now + " to " + next);
        }
        return minor(now) == NEEDS_PATCH && minor(next) > minor(now) && patch(now) < PATCH
                ? Optional.of("etcd needs 3.5." + PATCH
                        + " or later before an upgrade to 3.6, or removed members may reappear; this is " + now)
                : Optional.empty();
    }

    private static int patch(String version) {
        String[] parts = version.split("[.-]");
        return parts.length < 3 || !parts[2].matches("\\d{1,4}") ? 0 : Integer.parseInt(parts[2]);
    }

    Optional<String> told(Node node) {
        return query(node).map(Told::server);
    }

    private Optional<Told> query(Node node) {
        return status.query(node, "/version", "", TIMEOUT).map(Told::parse);
    }

    private List<Told> all(Cluster cluster) {
        return AllAtOnce.map(cluster.nodes(), this::query).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    boolean haveSettled(Cluster cluster) {
        List<Told> all = all(cluster);
        return all.size() == cluster.nodes().size() && all.stream().allMatch(Told::isSettled);
    }

    /** Enables a downgrade to this version, and waits until all members have migrated their data. */
    Optional<String> prepareReturn(Cluster cluster, String version) {
        int now = all(cluster).stream()
                .mapToInt(reply -> minor(reply.cluster()))
                .max()
                .orElse(-1);
        int back = minor(version);
        if (now < 0) {
            return Optional.of("no member reports the cluster version");
        }
        if (now <= back) {
            return Optional.empty();
        }
        if (now < RETURNS_SINCE || back < now - 1) {
            return Optional.of("a cluster of etcd 3." + now + " cannot be downgraded to " + version);
        }
        String request = "{\"action\":\"ENABLE\",\"version\":\"3." + back + "\"}";
        boolean accepted = downgrade(cluster, request);
        boolean migrated = Await.until(Clock.system(), MIGRATE_TIMEOUT, POLL, () -> {
            List<Told> all = all(cluster);
            return all.size() == cluster.nodes().size()
                    && all.stream().allMatch(reply -> minor(reply.storage()) <= back);
        });
        if (migrated) {
            return Optional.empty();
        }
        boolean cancelled = downgrade(cluster, "{\"action\":\"CANCEL\"}");
        return Optional.of(
                accepted
                        ? "etcd does not migrate its data back" + (cancelled ? "" : ", and goes on trying")
                        : "etcd refuses");
    }

    /** Whether a member took the request. */
    private boolean downgrade(Cluster cluster, String request) {
        return cluster.nodes().stream()
                .anyMatch(node -> status.query(node, "/v3/maintenance/downgrade", request, TIMEOUT)
                        .isPresent());
    }
}
