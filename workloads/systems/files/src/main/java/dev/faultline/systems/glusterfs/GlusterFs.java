package dev.faultline.systems.glusterfs;

import dev.faultline.clients.files.FileGateway;
import dev.faultline.harness.client.Directories;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.HasClock;
import dev.faultline.harness.system.Killable;
import dev.faultline.harness.system.MountsFileSystems;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.Pausable;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.Stoppable;
import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * GlusterFS: each of three nodes has a brick of one replicated volume, and mounts that volume. There is no leader: a
 * mount writes to all bricks that it reaches. Process faults affect only the brick. The mount and the management and
 * self-heal daemons keep running.
 */
public final class GlusterFs
        implements SystemUnderTest, MountsFileSystems, Killable, Stoppable, Pausable, HasClock, Directories.Offered {
    private static final int MANAGEMENT_PORT = 24007;
    private static final int BRICK_PORT = 49152;
    private static final String LOG = "/var/log/faultline/glusterfs.log";
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Option QUORUM = Option.oneOf(
            "quorum",
            "auto: a mount serves requests only while it reaches two bricks; none: while it reaches any brick",
            "auto",
            "none");
    private static final Option CACHES = Option.oneOf(
            "caches",
            "whether mounts and the kernel use caches; on"
                    + " (GlusterFS's default): reads may be up to a second stale",
            "off",
            "on");

    @Override
    public String name() {
        return "glusterfs";
    }

    @Override
    public Optional<String> image() {
        return Optional.of(name());
    }

    @Override
    public List<Option> options() {
        return List.of(QUORUM, CACHES);
    }

    @Override
    public Ports ports() {
        return Ports.client(FileGateway.PORT).peer(BRICK_PORT, MANAGEMENT_PORT);
    }

    @Override
    public boolean dialsEndpoints() {
        return true;
    }

    @Override
    public NodeRange nodes() {
        return new NodeRange(3, 3, 3);
    }

    @Override
    public String version(Node node) {
        return node.shell().script("glusterfs --version | sed -n '1s/.* //p'").orThrow();
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        if (!fresh) {
            node.shell()
                    .exec(startsWithin(), List.of("xargs", "-0", "-a", "/run/faultline/brick-command", "env"))
                    .orThrow();
            return;
        }
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "/opt/glusterfs/first-start",
                options.get(QUORUM.name()),
                options.get(CACHES.name()),
                node.address()));
        cluster.nodes().forEach(member -> command.add(member.address()));
        node.shell().daemon(LOG, command);
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(6);
    }

    @Override
    public Optional<Duration> usualFaultHold() {
        return Optional.of(Duration.ofSeconds(10));
    }

    @Override
    public Optional<Duration> usualOpTimeout() {
        return Optional.of(Duration.ofSeconds(8));
    }

    @Override
    public boolean ready(Node node) {
        return FileGateway.denial(node, "ready", PROBE_TIMEOUT).isEmpty();
    }

    /** Finds the brick's process. Mounts and daemons are the same program under other names. */
    @Override
    public Optional<Process> process(Node node) {
        return Processes.oldest(node, "/usr/sbin/glusterfsd ");
    }

    @Override
    public String recoveryCriterion() {
        return "every mount is connected to all bricks";
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        return FileGateway.amiss(cluster, timeout);
    }

    @Override
    public List<String> logs() {
        return List.of(
                LOG,
                "/var/log/glusterfs/mount.log",
                "/var/log/glusterfs/bricks/srv-brick.log",
                "/var/log/glusterfs/glustershd.log");
    }

    @Override
    public boolean deletesFiles() {
        return true;
    }

    @Override
    public Directories directories(Node node, Options options, Duration timeout) throws IOException {
        return new FileGateway(node.fromHere(FileGateway.PORT), timeout);
    }
}
