package dev.faultline.harness.cluster.proxy;

import dev.faultline.harness.cluster.proxy.PacketMeter.Count;
import dev.faultline.harness.cluster.proxy.PacketMeter.Counter;
import dev.faultline.harness.net.Impairment;
import dev.faultline.harness.net.internal.ReplyPath;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The replies that pass some proxies of a node. The firewall counts them on both sides of the proxies. */
record ProxyReplyCounter(ProxiedNode node, List<ProxyPlan.Spec> specs) implements ReplyPath {
    /** This includes the timestamp option, which Linux sends by default. */
    private static final int TCP_HEADER_BYTES = 32;

    /** Matches the port that the proxy connected to, which a shared host translates to another one. */
    private static final String REPLY_FROM_PORT = "-m conntrack --ctdir REPLY --ctorigdstport ";

    @Override
    public void withhold() {
        node.proxies().impair(specs, ToxicDirection.DOWNSTREAM, new Impairment.HalfOpen());
    }

    /**
     * New connections have to wait meanwhile, or a driver that reconnects at once would lose that connection too. If
     * the kernel cannot reset connections, removing the toxic closes them.
     */
    @Override
    public void reset() {
        changeConnectionBlock("-A ");
        try {
            node.reset(specs);
            node.proxies().unimpair(specs, ToxicDirection.DOWNSTREAM);
        } finally {
            changeConnectionBlock("-D ");
        }
    }

    private void changeConnectionBlock(String change) {
        node.restore(IptablesRestoreScript.mangle(specs.stream()
                .map(spec -> change + IptablesRestoreScript.IN + " -p tcp --syn --dport " + spec.listen() + " -j DROP")
                .toList()));
    }

    @Override
    public Totals totals() {
        Function<Counter, Count> counts = node.meter()
                .read(Stream.of(sent(false), delivered(false), sent(true), delivered(true))
                        .flatMap(List::stream)
                        .toList());
        return new Totals(
                new Bytes(payload(sent(false), counts), payload(delivered(false), counts)),
                new Bytes(payload(sent(true), counts), payload(delivered(true), counts)));
    }

    private Stream<ProxyPlan.Spec> proxies(boolean ofProbe) {
        return specs.stream().filter(spec -> spec.forProbe() == ofProbe);
    }

    /** A peer's replies arrive a second time over loopback, once the proxy has passed them on. */
    private List<Counter> sent(boolean ofProbe) {
        return proxies(ofProbe)
                .map(spec -> Counter.from(
                        spec.address(),
                        (spec.forClients() ? "" : "! -i lo ")
                                + IptablesRestoreScript.DATA
                                + REPLY_FROM_PORT
                                + spec.port()))
                .toList();
    }

    private List<Counter> delivered(boolean ofProbe) {
        return proxies(ofProbe)
                .flatMap(spec -> node.firewall().families().stream()
                        .map(family ->
                                new Counter(family, "OUTPUT", IptablesRestoreScript.DATA + "--sport " + spec.listen())))
                .toList();
    }

    private static long payload(List<Counter> counters, Function<Counter, Count> counts) {
        long bytes = 0;
        for (Counter counter : counters) {
            Count count = counts.apply(counter);
            bytes += count.bytes() - count.packets() * (counter.family().headerBytes + TCP_HEADER_BYTES);
        }
        return bytes;
    }
}
