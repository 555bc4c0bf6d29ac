package dev.faultline.harness.cluster.proxy;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts packets on a node with firewall rules that do nothing else. A rule is added when it is first read, and is
 * never reset, so faults that overlap can share it. In its hook, it comes after the rules that drop packets.
 */
final class PacketMeter {
    static final String CHAINS = "FAULTLINE_COUNT";

    private static final Pattern RULE = Pattern.compile("\\[(\\d+):(\\d+)] -A " + CHAINS + ".* --comment \"?(\\w+)");

    private final Firewall firewall;

    /** @param hook a built-in chain of the mangle table */
    record Counter(IpFamily family, String hook, String match) {
        /** Counts the packets that arrive from an address. */
        static Counter from(String address, String match) {
            return new Counter(IpFamily.of(address), "INPUT", "-s " + address + " " + match);
        }

        static Counter to(String hook, String address, String match) {
            return new Counter(IpFamily.of(address), hook, "-d " + address + " " + match);
        }

        /** Identifies the rule, because iptables-save spells a match in its own way. */
        private String id() {
            return ProxiedNode.digest(toString());
        }
    }

    record Count(long packets, long bytes) {
        static final Count ZERO = new Count(0, 0);
    }

    PacketMeter(Firewall firewall) {
        this.firewall = firewall;
    }

    synchronized Function<Counter, Count> read(Collection<Counter> counters) {
        Map<String, Count> counts = new HashMap<>();
        counters.stream()
                .distinct()
                .collect(Collectors.groupingBy(Counter::family))
                .forEach((family, wanted) -> {
                    String saved = firewall.save(family);
                    RULE.matcher(saved)
                            .results()
                            .forEach(rule -> counts.put(
                                    rule.group(3),
                                    new Count(Long.parseLong(rule.group(1)), Long.parseLong(rule.group(2)))));
                    add(
                            family,
                            saved,
                            wanted.stream()
                                    .filter(each -> !counts.containsKey(each.id()))
                                    .toList());
                });
        return counter -> counts.getOrDefault(counter.id(), Count.ZERO);
    }

    private void add(IpFamily family, String saved, List<Counter> missing) {
        Stream<String> chains = missing.stream()
                .map(Counter::hook)
                .distinct()
                .filter(hook -> !saved.contains(":" + CHAINS + hook))
                .map(hook -> "-N %1$s%2$s\n-A %2$s -j %1$s%2$s".formatted(CHAINS, hook));
        Stream<String> rules = missing.stream()
                .map(each -> "-A " + CHAINS + each.hook + " " + each.match + " -m comment --comment " + each.id());
        if (!missing.isEmpty()) {
            firewall.restore(
                    family,
                    IptablesRestoreScript.mangle(Stream.concat(chains, rules).toList()));
        }
    }
}
