package dev.faultline.harness.cluster.proxy;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.ShellException;
import dev.faultline.harness.internal.Digests;
import dev.faultline.harness.net.Impairment;
import dev.faultline.harness.net.NetworkException;
import dev.faultline.harness.net.internal.ConnectionResets;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One node with its rules, its proxies and its probe. */
final class ProxiedNode {
    /**
     * Prints the network namespace, the inode of Toxiproxy's API socket, which changes if Toxiproxy restarts, and
     * Faultline's rules except those that drop packets.
     */
    private static final String IDENTITY = """
            readlink /proc/self/ns/net
            ss -tlnHe 'sport = :%d' 2>/dev/null | grep -o 'ino:[0-9]*'
            { iptables-save -t nat; iptables-save -t mangle; } | grep -e '-A .*FAULTLINE_' | grep -v -e '-j DROP'
            """.formatted(ProxyPlan.API_PORT);

    private final Node node;
    private final String gateway;
    private final Ports ports;
    private final @Nullable SharedHost shared;
    private final ProxyPlan plan;
    private final Proxies proxies;
    private final Probe probe;

    /**
     * @param shared the settings of a shared host; null for a dedicated node
     */
    ProxiedNode(Node node, String gateway, Ports ports, @Nullable SharedHost shared) {
        this.node = node;
        this.gateway = gateway;
        this.ports = ports;
        this.shared = shared;
        this.plan = new ProxyPlan(node.address(), node.portsOr(ports));
        this.proxies = new Proxies(node.name(), node.fromHere(ProxyPlan.API_PORT));
        this.probe = new Probe(node.shell());
    }

    Node node() {
        return node;
    }

    String name() {
        return node.name();
    }

    String address() {
        return node.address();
    }

    List<ProxyPlan.Spec> specs() {
        return plan.specs();
    }

    Proxies proxies() {
        return proxies;
    }

    /** Rules, proxies and probe for a node on which no system runs yet. */
    void install(Collection<Node> peers) {
        peers.forEach(this::planPeer);
        proxies.awaitApi();
        proxies.create(plan.specs());
        restore(chains(peers) + Rules.redirects(plan.specs(), gateway));
        onNode(() -> {
            probe.start(address(), peers.stream().map(Node::address).toList());
            return name();
        });
    }

    /** Adds the rules of {@link Rules#refusals}, and returns false if the kernel lacks a module for them. */
    boolean prepareRefusals() {
        return tryRestore(Rules.refusals()).ok();
    }

    /** Refuses connections to the closed ports of these prepared peers, unless the kernel cannot copy packets. */
    void refuseFor(List<ProxiedNode> peers) {
        tryRestore(Rules.copies(peers.stream()
                .flatMap(peer -> plan.toPeer(peer.name()).stream())
                .toList()));
    }

    void bypassProxiesToPeers() {
        restore(Rules.bypass());
    }

    private List<ProxyPlan.Spec> planPeer(Node peer) {
        return plan.addPeer(peer.name(), peer.address(), peer.portsOr(ports).peer());
    }

    private String chains(Collection<Node> peers) {
        return shared == null
                ? Rules.chains()
                : shared.chains(
                        address(),
                        ports,
                        plan,
                        peers.stream().map(Node::address).toList());
    }

    /** Adds the proxies, the rules and the probe target for a new peer. */
    void addPeer(Node peer) {
        addPorts(peer, peer.portsOr(ports).peer());
        onNode(() -> {
            probe.addPeer(peer.address());
            return peer;
        });
    }

    void addPorts(Node peer, List<Integer> peerPorts) {
        List<ProxyPlan.Spec> added = plan.addPeer(peer.name(), peer.address(), peerPorts);
        if (!added.isEmpty()) {
            proxies.create(added);
            restore(Rules.redirects(added, gateway));
        }
    }

    /** Points the proxies, the probe and the active faults at the new addresses of some peers, which are given by peer. */
    synchronized void movePeers(Map<String, String> addresses) {
        Map<String, String> byOldAddress = new HashMap<>();
        addresses.forEach(
                (peer, address) -> byOldAddress.put(plan.toPeer(peer).get(0).address(), address));
        UnaryOperator<String> moved = address -> byOldAddress.getOrDefault(address, address);
        Chains old = chains();
        List<Rules.Drop> drops = old.drops().keySet().stream()
                .filter(drop -> byOldAddress.containsKey(drop.peer()))
                .toList();
        change(drops, Rules::mend);
        change(
                drops.stream()
                        .map(drop -> new Rules.Drop(drop.outgoing(), moved.apply(drop.peer()), drop.match()))
                        .toList(),
                Rules::cut);
        restore(Rules.losses(old.losses().stream()
                .map(loss -> new Rules.Loss(moved.apply(loss.peer()), loss.probability()))
                .toList()));
        whileUnreachable(byOldAddress.keySet(), () -> addresses.forEach(this::follow));
        restore(Rules.onlyRedirects(plan.specs(), gateway));
    }

    private void follow(String peer, String address) {
        plan.movePeer(peer, address);
        plan.toPeer(peer).forEach(spec -> proxies.reroute(spec.name(), spec.address() + ":" + spec.port()));
        onNode(() -> {
            probe.addPeer(address);
            return peer;
        });
    }

    /** Toxiproxy cannot change a proxy that is connecting, and connecting to an address that is gone takes minutes to fail. */
    private void whileUnreachable(Collection<String> addresses, Runnable action) {
        String each = "for address in " + String.join(" ", addresses) + "; do %s || exit; done";
        // The number marks the route as Faultline's, so that the node can remove it if the harness dies now.
        run(each.replace("%s", "ip route replace unreachable $address proto 147"));
        try {
            run(each.replace("%s", "ss -K -tnH state syn-sent dst $address"));
            action.run();
        } finally {
            run(each.replace("%s", "ip route del unreachable $address"));
        }
    }

    private void run(String script) {
        orThrow("ip route", onNode(() -> node.shell().script("ending connection attempts", script)));
    }

    /** Resets the connections to peers that pass no proxy. */
    void resetBypasses() {
        List<ProxyPlan.Spec> toPeers =
                plan.specs().stream().filter(spec -> !spec.forClients()).toList();
        String filter = Sockets.bypasses(sockets(), toPeers).stream()
                .map(socket -> "( sport = :%d and dst %s:%d )"
                        .formatted(socket.localPort(), socket.remote(), socket.remotePort()))
                .collect(Collectors.joining(" or "));
        if (!filter.isEmpty()) {
            orThrow("ss -K", onNode(() -> node.shell().exec("ss", "-K", "-tnH", filter)));
        }
    }

    /** Adds only the rules that are missing, so that no rule is duplicated and existing counters keep their values. */
    synchronized void cut(Collection<Rules.Drop> drops) {
        Set<Rules.Drop> there = chains().drops().keySet();
        change(drops.stream().filter(drop -> !there.contains(drop)).toList(), Rules::cut);
    }

    synchronized void mend(Collection<Rules.Drop> drops) {
        Set<Rules.Drop> there = chains().drops().keySet();
        change(drops.stream().filter(there::contains).toList(), Rules::mend);
    }

    private void change(List<Rules.Drop> drops, Function<List<Rules.Drop>, String> rules) {
        if (!drops.isEmpty()) {
            restore(rules.apply(drops));
        }
    }

    /** Drops packets from these peers with this probability, which replaces any earlier one. */
    synchronized void lose(Collection<String> peers, double probability) {
        List<Rules.Loss> losses = lossesBut(peers);
        peers.forEach(peer -> losses.add(new Rules.Loss(peer, probability)));
        restore(Rules.losses(losses));
    }

    synchronized void unlose(Collection<String> peers) {
        restore(Rules.losses(lossesBut(peers)));
    }

    private List<Rules.Loss> lossesBut(Collection<String> peers) {
        List<Rules.Loss> losses = new ArrayList<>(chains().losses());
        losses.removeIf(loss -> peers.contains(loss.peer()));
        return losses;
    }

    /** Removes the fault rules and the toxics. If one removal fails, the other still runs. */
    synchronized void heal() {
        AllAtOnce.each(List.of(() -> restore(Rules.mendAll()), proxies::reset), Runnable::run);
    }

    /**
     * Whether a peer accepts or refuses a TCP connection in time. It is opened as the proxy's user, since any other connection ends
     * at this node's own proxy.
     */
    boolean reaches(String address, int port, Duration timeout) {
        String user = Integer.toString(ProxiedNetwork.PROXY_USER);
        String connect = "exec 3<>/dev/tcp/" + address + "/" + port;
        List<String> command = List.of(
                "setpriv",
                "--reuid",
                user,
                "--regid",
                user,
                "--clear-groups",
                "env",
                "LC_ALL=C",
                "bash",
                "-c",
                connect);
        Shell.Result result = onNode(() -> node.shell().exec(timeout, command));
        if (!result.timedOut() && !result.err().contains("Connection refused")) {
            orThrow("a connection attempt", result);
        }
        return !result.timedOut();
    }

    Chains chains() {
        Shell.Result saved = onNode(() -> node.shell().exec("iptables-save", "-c", "-t", "mangle"));
        return Chains.parse(orThrow("iptables-save", saved));
    }

    void restore(String rules) {
        orThrow("iptables-restore", tryRestore(rules));
    }

    private Shell.Result tryRestore(String rules) {
        return onNode(() -> node.shell()
                .exec(
                        "sh",
                        "-c",
                        "printf '%s' \"$1\" | iptables-restore --noflush -w 5",
                        "changing firewall rules",
                        rules));
    }

    void slowTowards(String peer, ToxicDirection direction, Duration latency, Duration jitter) {
        proxies.slow(plan.toPeer(peer), direction, latency, jitter);
    }

    void unslowTowards(String peer, ToxicDirection direction) {
        proxies.unslow(plan.toPeer(peer), direction);
    }

    void slowClients(ToxicDirection direction, Duration latency, Duration jitter) {
        proxies.slow(plan.forClients(), direction, latency, jitter);
    }

    void unslowClients(ToxicDirection direction) {
        proxies.unslow(plan.forClients(), direction);
    }

    /** Impairs what passes the proxies to a peer. */
    void impairTowards(String peer, ToxicDirection direction, Impairment how) {
        proxies.impair(plan.toPeer(peer), direction, how);
    }

    void unimpairTowards(String peer, ToxicDirection direction) {
        proxies.unimpair(plan.toPeer(peer), direction);
    }

    void impairClients(ToxicDirection direction, Impairment how) {
        proxies.impair(plan.forClients(), direction, how);
    }

    void unimpairClients(ToxicDirection direction) {
        proxies.unimpair(plan.forClients(), direction);
    }

    /** Resets the established connections that this node opened to these peers. */
    void resetTowards(Collection<String> peers) {
        reset(plan.specs().stream()
                .filter(spec -> spec.peer() != null && peers.contains(spec.peer()))
                .toList());
    }

    /** Resets the established connections between clients and this node. */
    void resetClients() {
        reset(plan.forClients());
    }

    /**
     * Toxiproxy alone would close an established connection with a FIN, and only once it carries data. Instead, the
     * kernel destroys both of the proxy's sockets, which sends a RST to each remote end. A toxic keeps the proxy from
     * closing the second socket itself when it loses the first.
     */
    private void reset(List<ProxyPlan.Spec> specs) {
        String filter = Sockets.proxyEnds(sockets(), specs);
        if (filter.isEmpty()) {
            return;
        }
        proxies.keepOpen(specs);
        try {
            orThrow("ss -K", onNode(() -> node.shell().exec("ss", "-K", "-tnH", filter)));
        } finally {
            proxies.letClose(specs);
        }
    }

    /** Resets the system's connections with other hosts, whether or not they pass a proxy. */
    ConnectionResets.Count resetAll() {
        String script = "ss -tnHe state established \"$1\" && ss -K -tnH state established \"$1\" > /dev/null"
                + " && echo after && ss -tnHe state established \"$1\"";
        String filter = Sockets.withOtherHosts(address());
        String[] lists = orThrow(
                        "ss -K", onNode(() -> node.shell().exec("sh", "-c", script, "resetting connections", filter)))
                .split("(?m)^after$", -1);
        List<Sockets.Socket> before = Sockets.parse(lists[0]);
        long survived =
                Sockets.parse(lists[1]).stream().filter(before::contains).count();
        return new ConnectionResets.Count(before.size(), (int) survived);
    }

    <T> T probe(Function<Probe, T> question) {
        return onNode(() -> question.apply(probe));
    }

    /** The connections to these peers that bypass the proxies in two consecutive listings. */
    Set<Sockets.Socket> bypasses(Collection<String> peers) {
        List<ProxyPlan.Spec> specs = plan.specs().stream()
                .filter(spec -> spec.peer() != null && peers.contains(spec.peer()))
                .toList();
        Set<Sockets.Socket> first = Sockets.bypasses(sockets(), specs);
        if (!first.isEmpty()) {
            // The listing is not atomic, and may show only one end of a connection that has just closed.
            first.retainAll(Sockets.bypasses(sockets(), specs));
        }
        return first;
    }

    private List<Sockets.Socket> sockets() {
        Shell.Result listed = onNode(() -> node.shell().exec("ss", "-tnHe", "state", "established"));
        return Sockets.parse(orThrow("ss", listed));
    }

    String fingerprint() {
        String identity =
                orThrow("identity", onNode(() -> node.shell().script("reading the node's identity", IDENTITY)));
        List<String> lines = identity.lines().toList();
        String rules = String.join("\n", lines.subList(Math.min(2, lines.size()), lines.size()));
        String described = proxies.describe();
        return "%s, Toxiproxy %s %s with proxies %s, rules %s"
                .formatted(
                        lines.get(0),
                        described.lines().findFirst().orElse("?"),
                        lines.size() > 1 ? lines.get(1) : "without socket",
                        digest(described),
                        digest(rules));
    }

    private static String digest(String text) {
        byte[] hash = Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, 6);
    }

    private String orThrow(String program, Shell.Result result) {
        if (result.timedOut()) {
            return onNode(result::orThrow);
        }
        if (!result.ok()) {
            String said = result.err().isBlank()
                    ? "exit code " + result.exit()
                    : result.err().strip();
            throw new NetworkException("%s: %s: %s".formatted(name(), program, said), null);
        }
        return result.out();
    }

    private <T> T onNode(Supplier<T> action) {
        try {
            return action.get();
        } catch (ShellException e) {
            String said = String.valueOf(e.getMessage());
            throw new NetworkException(said.startsWith(name()) ? said : name() + ": " + said, e);
        }
    }

    @Override
    public String toString() {
        return name();
    }
}
