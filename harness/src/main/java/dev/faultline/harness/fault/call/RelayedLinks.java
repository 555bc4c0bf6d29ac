package dev.faultline.harness.fault.call;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.ssh.SshShell;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.call.StackHosts.Host;
import dev.faultline.harness.net.NetworkException;
import dev.faultline.harness.net.capability.RoutesThroughProxies.Route;
import dev.faultline.harness.net.capability.SeesAllTraffic;
import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.relay.CallRelay;
import dev.faultline.harness.relay.HeldMessage;
import dev.faultline.harness.relay.TrappedCalls;
import dev.faultline.harness.relay.record.RelayCoverageRecord.TlsLink;
import dev.faultline.harness.relay.record.RelayCoverageRecord.TlsReading;
import dev.faultline.harness.relay.tls.ServerKeys;
import dev.faultline.harness.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends connections through a {@link CallRelay} in this JVM. Their path is: the caller, its Toxiproxy, an SSH tunnel, the relay, a second
 * tunnel, a second proxy on the same node, the callee. The nodes therefore need no route to this machine, and the packets between them
 * have the addresses and the owner that other faults expect. A port that nobody has declared gets its path at its first connection.
 */
public final class RelayedLinks implements AutoCloseable {
    /** The caller's name for connections from this JVM. */
    public static final String APPLICATION = "app";

    private static final Logger LOG = LoggerFactory.getLogger(RelayedLinks.class);

    private final CallRelay relay;
    private final List<SshTunnels> tunnels = new CopyOnWriteArrayList<>();
    private final List<Runnable> routers = new CopyOnWriteArrayList<>();
    private final List<Runnable> detours = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private volatile @Nullable StackHosts stack;

    public RelayedLinks(Clock clock, Predicate<HeldMessage> observer) {
        relay = new CallRelay(clock, observer);
    }

    /**
     * Relays every port between different tiers, or else the links of the test's application. This closes their open connections.
     *
     * @param named the traps that name a call
     */
    public void install(Field field, List<CallTrap> named) {
        install(field, StackHosts.create(field), link -> trapped(named, link));
    }

    /** The same for the calls of a migration, which {@link DurableCalls} needs. It includes the jobs and the services of both versions. */
    public void installForMigration(Field field) {
        install(field, StackHosts.createForBothVersions(field), link -> TrappedCalls.OF_MIGRATION);
    }

    /** The same for a stack that has started, whose services in no group can get no host any more. */
    public void installOnRunningNodes(Field field) {
        install(field, StackHosts.ofNodes(field), link -> TrappedCalls.NONE);
    }

    private void install(Field field, StackHosts hosts, Function<CallLink, TrappedCalls> names) {
        stack = hosts;
        AllAtOnce.each(hosts.hosts(), host -> install(field, host, names));
    }

    private void install(Field field, Host host, Function<CallLink, TrappedCalls> names) {
        if (!(field.cluster().network() instanceof SeesAllTraffic network
                && host.machine().shell() instanceof SshShell shell)) {
            throw new IllegalStateException("the nodes of this provider cannot relay their calls");
        }
        Set<String> callees = stack().calleesOf(host);
        List<Route> routes = network.routes(host.name()).stream()
                .filter(route -> route.peer() == null ? stack().ofApplication() : callees.contains(route.peer()))
                .toList();
        if (routes.isEmpty() && callees.isEmpty()) {
            return;
        }
        SshTunnels ssh = new SshTunnels(shell, field.clock());
        tunnels.add(ssh);
        Consumer<Route> divert = route -> {
            CallLink link = link(host, route);
            detours.add(network.detour(
                    host.name(),
                    route,
                    exit -> ssh.fromNode(relay.listen(
                            link,
                            names.apply(link),
                            new ProxySocketReset(shell, route.listen()),
                            keys(field, route),
                            ssh.toNode(exit)))));
        };
        routes.forEach(divert);
        if (!callees.isEmpty()) {
            routers.add(network.routeOtherPorts(host.name(), callees, divert, failures::add));
        }
    }

    /** Only the containers of a stack that Faultline has started are searched for keys. */
    private ServerKeys keys(Field field, Route route) {
        String peer = route.peer();
        return peer == null
                ? ServerKeys.NONE
                : new ContainerKeys(field.cluster(), stack().named(peer).orElseThrow());
    }

    private CallLink link(Host host, Route route) {
        String peer = route.peer();
        if (peer == null) {
            return new CallLink(APPLICATION, host.tier(), APPLICATION, host.name());
        }
        Host callee = stack().named(peer).orElseThrow();
        return new CallLink(host.tier(), callee.tier(), host.nodeOrEmpty(), callee.nodeOrEmpty());
    }

    /** The hosts on which the relay is installed. */
    public StackHosts stack() {
        return Objects.requireNonNull(stack);
    }

    /** Why a port that the system has called could not be relayed. */
    public Optional<String> failure() {
        return failures.stream().findFirst();
    }

    static TrappedCalls trapped(List<CallTrap> named, CallLink link) {
        return new TrappedCalls(named.stream()
                .map(CallTrap::point)
                .filter(point ->
                        point.caller().equals(link.caller()) && point.callee().equals(link.callee()))
                .map(CallPoint::call)
                .collect(Collectors.toSet()));
    }

    /** The name of a node in call points. */
    public static String group(Topology topology, String node) {
        return topology.groupOf(node).map(Topology.Group::name).orElseGet(() -> topology.nameOf(node));
    }

    /** See {@link CallRelay#declineUnreadTls}. */
    public boolean declineUnreadTls() {
        return relay.declineUnreadTls();
    }

    /** How the links with TLS have been read. */
    public List<TlsLink> tls() {
        return Stream.of(TlsReading.values())
                .flatMap(reading -> relay
                        .linksWithTls(port -> switch (reading) {
                            case SERVER_KEY -> port.hasDecrypted();
                            case DECLINED_UPGRADE -> port.hasDeclined();
                            case NOT_READ -> port.hasPassedUnread();
                        })
                        .stream()
                        .map(link -> new TlsLink(link, reading)))
                .toList();
    }

    /** See {@link CallRelay#refuse}. */
    public void refuse(boolean all) {
        relay.refuse(all);
    }

    /** Gives the links their direct routes back, because the nodes may outlive the run. This closes their open connections. */
    @Override
    public void close() {
        try (relay) {
            AllAtOnce.each(routers, Runnable::run);
            AllAtOnce.each(detours, Runnable::run);
        } catch (NetworkException e) {
            LOG.error("a link still leads to the relay, which has closed", e);
        } finally {
            tunnels.forEach(SshTunnels::close);
        }
    }
}
