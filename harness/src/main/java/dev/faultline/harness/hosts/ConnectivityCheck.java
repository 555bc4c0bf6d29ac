package dev.faultline.harness.hosts;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.proxy.SharedHost;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Checks that no firewall blocks the hosts from each other or from this machine. The services keep running. */
final class ConnectivityCheck {
    private static final String PROBE = "faultline-probe";
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final List<HostConnection> hosts;
    private final Ports ports;
    private final SortedSet<Integer> open;
    private final Clock clock;

    ConnectivityCheck(List<HostConnection> hosts, Ports ports, Clock clock) {
        this.hosts = hosts;
        this.ports = ports;
        this.open = SharedHost.open(ports, hosts.size());
        this.clock = clock;
    }

    /** The configuration files that list the run's participants and ports for a host, by file name. */
    Map<String, String> files(HostConnection host) {
        Map<String, String> files = new TreeMap<>();
        files.put("self", host.address());
        files.put("client", host.client());
        files.put("hosts", lines(hosts.stream().map(HostConnection::address).toList()));
        files.put("ports", lines(SharedHost.systems(ports)));
        files.put("peer-ports", lines(ports.peer()));
        files.put("taken", lines(SharedHost.inner()) + lines(open));
        return files;
    }

    private static String lines(Iterable<?> all) {
        StringBuilder text = new StringBuilder();
        all.forEach(one -> text.append(one).append('\n'));
        return text.toString();
    }

    /**
     * @throws ProviderException with a one-line message that names the firewall, if traffic is blocked
     */
    void hold() {
        AllAtOnce.each(hosts, HostConnection::meet);
        AllAtOnce.each(hosts, this::requireOpen);
    }

    private void requireOpen(HostConnection host) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host.name(), open.last()), (int) TIMEOUT.toMillis());
        } catch (IOException e) {
            throw keptOut("this machine", host, "TCP port " + open.last());
        }
        for (HostConnection other : hosts) {
            if (!other.equals(host)
                    && !other.exec(PROBE, "delay", host.address(), "--count", "1", "--tcp", "" + open.last())
                            .ok()) {
                throw keptOut(other.name(), host, "TCP port " + open.last());
            }
        }
        requireDatagrams(host);
    }

    /** The probes send datagrams continuously. */
    private void requireDatagrams(HostConnection host) {
        long deadline = clock.nanos() + TIMEOUT.toNanos();
        List<String> silent = silent(host);
        while (!silent.isEmpty() && clock.nanos() < deadline) {
            pause();
            silent = silent(host);
        }
        if (!silent.isEmpty()) {
            throw keptOut(silent.get(0), host, "UDP port 7470");
        }
    }

    /** The peers from which the host has received no datagram. */
    private static List<String> silent(HostConnection host) {
        Shell.Result counts = host.exec(PROBE, "counts", "0", Long.toString(Long.MAX_VALUE));
        return counts.orThrow()
                .lines()
                .map(line -> line.split("\t"))
                .filter(words -> words[2].equals("0"))
                .map(words -> words[0])
                .toList();
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(100);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProviderException("interrupted while checking connectivity between the hosts", e);
        }
    }

    private ProviderException keptOut(String who, HostConnection host, String port) {
        String walls = host.exec("faultline-host", "walls").out().lines().collect(Collectors.joining(", "));
        return host.refused(
                "%s cannot reach it at %s%s: for a run, open TCP ports %d to %d to this machine and the other hosts, and UDP port 7470 to the other hosts"
                        .formatted(
                                who,
                                port,
                                walls.isEmpty() ? "" : ", which " + walls + " may be blocking",
                                open.first(),
                                open.last()));
    }
}
