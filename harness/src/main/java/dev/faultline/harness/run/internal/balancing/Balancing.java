package dev.faultline.harness.run.internal.balancing;

import static dev.faultline.harness.store.internal.RequestCount.STEP_NANOS;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.store.BalancingFigures;
import dev.faultline.harness.store.BalancingFigures.Outage;
import dev.faultline.harness.store.BalancingFigures.Replica;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.internal.RequestCount;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the figures of load balancing from the stored counts of requests. */
public final class Balancing {
    /** A replica has its share back when it gets this part of it. */
    private static final double MOST = 0.8;

    /** A share is compared over so many requests that the replica should get this number of them. */
    private static final int SAMPLE = 20;

    private final List<RequestCount> counts;
    private final List<Window> faults;
    private final long loadEnd;

    private Balancing(List<RequestCount> counts, List<Window> faults, long loadEnd) {
        this.counts = counts;
        this.faults = faults;
        this.loadEnd = loadEnd;
    }

    /** The groups of several members that the entry calls. */
    static List<Topology.Group> groups(Topology topology) {
        return topology.entry().stream()
                .flatMap(node -> topology.groupOf(node).stream())
                .flatMap(entry -> entry.calls().stream().filter(name -> !name.equals(entry.name())))
                .distinct()
                .flatMap(name -> topology.group(name).stream())
                .filter(group -> group.nodes().size() > 1)
                .toList();
    }

    /**
     * The figures of each group that got requests during the load.
     *
     * @param counts in order of time
     */
    public static List<BalancingFigures> of(
            Topology topology, List<RequestCount> counts, List<Window> faults, long loadEnd) {
        List<BalancingFigures> figures = new ArrayList<>();
        for (Topology.Group group : groups(topology)) {
            List<RequestCount> own = counts.stream()
                    .filter(count -> count.at() > -STEP_NANOS && count.at() < loadEnd)
                    .filter(count -> group.nodes().contains(count.node()))
                    .toList();
            if (sum(own, RequestCount::requests) > 0) {
                figures.add(new Balancing(own, faults, loadEnd).figures(group));
            }
        }
        return figures;
    }

    private BalancingFigures figures(Topology.Group group) {
        List<Replica> replicas = group.nodes().stream()
                .map(node -> new Replica(
                        node,
                        sum(to(node, counts), RequestCount::requests),
                        share(node, counts),
                        sum(to(node, counts), RequestCount::checks)))
                .toList();
        List<Outage> outages = faults.stream()
                .filter(fault -> fault.proof() != null && fault.proof().proved() && fault.began() < loadEnd)
                .filter(fault -> Stream.of("kill", "pause", "partition").anyMatch(fault::includes))
                .flatMap(fault ->
                        fault.targets().stream().filter(group.nodes()::contains).map(node -> outage(fault, node)))
                .toList();
        return new BalancingFigures(group.name(), replicas, outages);
    }

    private Outage outage(Window fault, String node) {
        long heal = fault.healStart() == null ? loadEnd : Math.min(loadEnd, fault.healStart());
        Long back = shareBackAfter(node, heal);
        List<RequestCount> down = to(node, between(fault.began(), heal - STEP_NANOS));
        // A connection that never opened may have been meant for a request or for a health check.
        if (fault.includes("partition") || sum(down, RequestCount::unopened) > 1) {
            return new Outage(fault.name(), node, null, null, back);
        }
        long last = down.stream()
                .filter(count -> count.requests() > 0)
                .mapToLong(count -> count.at() + STEP_NANOS)
                .reduce(fault.began(), Math::max);
        // If the whole group got nothing later, the clients were stuck, and the balancer may not have reacted at all.
        boolean seen = last >= heal - 2 * STEP_NANOS || sum(between(last, heal), RequestCount::requests) >= SAMPLE;
        Long traffic = seen ? Long.valueOf(last - fault.began()) : null;
        return new Outage(fault.name(), node, sum(down, RequestCount::requests), traffic, back);
    }

    private @Nullable Long shareBackAfter(String node, long heal) {
        List<RequestCount> before = between(0, faults.get(0).injectStart());
        if (sum(to(node, before), RequestCount::requests) < SAMPLE) {
            return null;
        }
        double usual = share(node, before);
        long next = faults.stream()
                .mapToLong(Window::injectStart)
                .filter(start -> start > heal)
                .reduce(loadEnd, Math::min);
        List<RequestCount> after = between(heal - STEP_NANOS + 1, next);
        for (int first = 0; first < after.size(); first++) {
            RequestCount start = after.get(first);
            if (!start.node().equals(node) || start.requests() == 0) {
                continue;
            }
            int end = first;
            long all = 0;
            while (end < after.size() && all * usual < SAMPLE) {
                all += after.get(end++).requests();
            }
            if (all * usual >= SAMPLE && share(node, after.subList(first, end)) >= MOST * usual) {
                return start.at() + STEP_NANOS - heal;
            }
        }
        return null;
    }

    private List<RequestCount> between(long from, long to) {
        return counts.stream()
                .filter(count -> count.at() >= from && count.at() < to)
                .toList();
    }

    private static double share(String node, List<RequestCount> counts) {
        return (double) sum(to(node, counts), RequestCount::requests) / (double) sum(counts, RequestCount::requests);
    }

    private static List<RequestCount> to(String node, List<RequestCount> counts) {
        return counts.stream().filter(count -> count.node().equals(node)).toList();
    }

    private static long sum(List<RequestCount> counts, ToLongFunction<RequestCount> field) {
        return counts.stream().mapToLong(field).sum();
    }
}
