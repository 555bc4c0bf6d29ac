package dev.faultline.harness.run.internal.checks;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.net.internal.ProxyRoutes;
import dev.faultline.harness.store.internal.OwnLoadRecord.Sample;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Measures a load in a container by counting the packets from its address on a node. */
final class ContainerMeter implements TrafficMeter {
    private static final AtomicInteger CHAINS = new AtomicInteger();

    /** Counts connection attempts and data before a fault can drop them, and treats the container as a client. */
    private static final String RULES = """
            iptables -w -t mangle -A %1$s -p tcp --dport %3$d --syn
            iptables -w -t mangle -A %1$s -p tcp --dport %3$d --tcp-flags PSH PSH
            iptables -w -t nat -I PREROUTING -s %2$s -p tcp --dport %3$d -j REDIRECT --to-ports %4$d
            """;

    /**
     * Prints the packets so far, and the connections on which the node has received data more recently than it has sent any.
     * It ends with its input.
     */
    private static final String SAMPLER = """
            while read -rt 0.2; (( $? > 128 )); do
              { iptables -w -t mangle -nvxL "$1"; ss -tinH state established dst "$2"; } | awk '
                function idle(key) { return match($0, key ":[0-9]+") ? substr($0, RSTART + 8, RLENGTH - 8) + 0 : 0 }
                /dpt:/ { packets += $1 }
                /bytes_received:/ && (!/bytes_acked:/ || idle("lastrcv") < idle("lastsnd")) { waiting++ }
                END { printf "%.0f %d\\n", packets, waiting }'
            done
            """;

    private final Node node;
    private final Shell.Session session;
    private long packets;
    private long sampledAt;

    ContainerMeter(Field field, Node node, String source, Consumer<Sample> samples) {
        this.node = node;
        String chain = "OWN_LOAD_" + CHAINS.incrementAndGet();
        String rules = ((ProxyRoutes) field.cluster().network())
                .routes(node.name()).stream()
                        .filter(route -> route.peer() == null)
                        .map(route -> RULES.formatted(chain, source, route.port(), route.listen()))
                        .collect(Collectors.joining());
        node.shell()
                .script(
                        "adding the rules for the load",
                        "set -e\niptables -w -t mangle -N %1$s\n%3$siptables -w -t mangle -I PREROUTING -s %2$s -j %1$s"
                                .formatted(chain, source, rules))
                .orThrow();
        sampledAt = field.clock().nanos();
        session = node.shell().open(List.of("bash", "-c", SAMPLER, "measuring the load", chain, source), line -> {
            if (line.matches("\\d+ \\d+")) {
                samples.accept(sample(line.split(" ", -1), field.clock().nanos()));
            }
        });
    }

    private synchronized Sample sample(String[] numbers, long now) {
        long total = Math.max(packets, Long.parseLong(numbers[0]));
        Sample sample = new Sample(node.name(), sampledAt, now, total - packets, !numbers[1].equals("0"));
        packets = total;
        sampledAt = now;
        return sample;
    }

    @Override
    public InetSocketAddress address() {
        return InetSocketAddress.createUnresolved(
                node.address(), node.clientPort().orElseThrow());
    }

    @Override
    public void close() {
        session.close();
    }
}
