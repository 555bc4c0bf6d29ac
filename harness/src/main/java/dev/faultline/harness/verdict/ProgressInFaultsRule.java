package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The default rule: while the active faults leave a connected majority, an operation must succeed on one of its nodes.
 * This class has the demands of single faults; {@link ProgressInOverlaps} adds those of overlapping ones.
 */
final class ProgressInFaultsRule implements ProgressRule {
    /**
     * A time range in which an operation must succeed on one of these nodes.
     *
     * @param during what to report otherwise
     * @param fault the name of its first fault; null for a range of many
     */
    record Demand(
            long from,
            long to,
            Collection<String> nodes,
            String during,
            @Nullable String fault) {
        String name() {
            return from + " " + to + " " + nodes;
        }
    }

    /** A shorter fault leaves no time for an election. */
    static final long BRIEF_NANOS = 1_000_000_000;

    /** A shorter time may fall between two requests. */
    private static final long INSTANT_NANOS = 500_000_000;

    private final List<Demand> demands = new ArrayList<>();
    private final List<Demand> ofSegments;
    private final Topology topology;

    /** @param failover the time that the system may need for a failover */
    ProgressInFaultsRule(TestRecord test, FaultsRecord faults, Duration failover, LoadWaitsRecord load) {
        topology = test.topology();
        List<Window> brief = new ArrayList<>();
        for (Window window : faults.faults()) {
            if (!keepsMajority(window) || start(window) >= test.timeLimitSeconds() * 1e9 || !isOwed(window, load)) {
                continue;
            }
            if (!isBrief(window)) {
                demands.add(new Demand(
                        start(window),
                        end(window),
                        window.majority(),
                        describe(window) + failover(window),
                        window.name()));
            } else if (window.segments().isEmpty()) {
                brief.add(window);
            }
        }
        if (!brief.isEmpty()) {
            demands.add(together(brief));
        }
        // Where the run waited for a failover and saw it, an assumed time for it no longer applies.
        List<Window> prolonged = faults.faults().stream()
                .filter(window -> load.failovers().get(window.name()) == LoadWaitsRecord.Failover.SEEN
                        && load.waits().stream()
                                .anyMatch(
                                        wait -> !wait.before() && window.name().equals(wait.fault())))
                .toList();
        ofSegments = new ProgressInOverlaps(test, faults.faults(), failover)
                .all().stream()
                        .filter(demand -> prolonged.stream()
                                .noneMatch(window -> demand.from < end(window) && window.injectStart() < demand.to))
                        .toList();
    }

    /** A fault that was held for less than a measured failover owes none. The fault that was extended for that measurement does. */
    private static boolean isOwed(Window window, LoadWaitsRecord load) {
        return load.measuredFailover() == null
                || load.failovers().get(window.name()) != LoadWaitsRecord.Failover.UNTESTED
                || end(window) - start(window) >= load.measuredFailover();
    }

    /** Whether it leaves a majority, and no other fault takes a node from that. */
    private static boolean keepsMajority(Window window) {
        return !window.majority().isEmpty()
                && window.majorityDuring(Long.MIN_VALUE, Long.MAX_VALUE).equals(window.majority());
    }

    private Demand together(List<Window> brief) {
        Set<String> majorities = new TreeSet<>();
        brief.forEach(window -> majorities.addAll(window.majority()));
        String more = brief.size() == 1
                ? ""
                : ", or from then until the last of " + (brief.size() - 1) + " more short faults";
        Window first = brief.get(0);
        Window last = brief.get(brief.size() - 1);
        // An action whose command outlasts its hold is proved only for an instant, but is at work in its whole window.
        boolean instant = end(last) - start(first) < INSTANT_NANOS;
        return new Demand(
                instant ? first.injectStart() : start(first),
                instant && last.healEnd() != null ? last.healEnd() : end(last),
                majorities,
                describe(first) + more,
                first.name());
    }

    @Override
    public Set<String> served(History history) {
        SuccessIndex successes = new SuccessIndex(history);
        return Stream.concat(demands.stream(), ofSegments.stream())
                .filter(demand -> successes
                        .within(demand.from, demand.to, demand.nodes)
                        .findAny()
                        .isPresent())
                .map(Demand::name)
                .collect(Collectors.toSet());
    }

    /** One outage breaks many demands of segments, and is reported once. */
    @Override
    public List<RuleResult> results(Set<String> served) {
        if (demands.isEmpty() && ofSegments.isEmpty()) {
            return RuleResult.exempt("no fault left a quorum that had to serve");
        }
        List<Demand> missed = new ArrayList<>(demands);
        missed.removeIf(demand -> served.contains(demand.name()));
        for (Demand demand : ofSegments) {
            if (!served.contains(demand.name())
                    && missed.stream().noneMatch(other -> other.from < demand.to && demand.from < other.to)) {
                missed.add(demand);
            }
        }
        if (missed.isEmpty()) {
            return RuleResult.evidence(
                    served.size(),
                    "requests succeeded in " + NameListFormat.count(served.size(), "period")
                            + " in which faults left a quorum");
        }
        return missed.stream()
                .<RuleResult>map(demand -> new RuleResult.Doubt(
                                Cause.NO_PROGRESS, "no operation succeeded during " + demand.during)
                        .about(demand.fault))
                .toList();
    }

    private String describe(Window window) {
        return window.name() + " (" + window.summary() + ")" + concession(window.majority(), topology);
    }

    static String concession(List<String> majority, Topology topology) {
        String state = topology.groups().isEmpty()
                ? "in a connected majority"
                : "with a quorum in its group and a link to the groups that it calls";
        return ", though " + String.join(" ", majority) + " kept running, each " + state;
    }

    /** A hint for a majority that had lost its leader, and may only have needed more time to elect one. */
    private static String failover(Window window) {
        boolean lost = !window.leaders().isEmpty() && Collections.disjoint(window.leaders(), window.majority());
        boolean ended = window.proof() != null || window.healEnd() != null;
        return lost && ended
                ? String.format(
                        Locale.ROOT,
                        "; no failover completed in the %.1f s that the fault lasted (--fault-hold)",
                        (end(window) - start(window)) / 1e9)
                : "";
    }

    /**
     * Whether the fault is too short for an election, so that no success within it can be required. While such faults follow
     * each other, the cluster must still serve now and then.
     */
    static boolean isBrief(Window window) {
        return end(window) - start(window) < BRIEF_NANOS;
    }

    static long start(Window window) {
        Proof proof = window.proof();
        return proof != null ? proof.from() : window.injectStart();
    }

    static long end(Window window) {
        Proof proof = window.proof();
        return proof != null ? proof.to() : window.healEnd() == null ? Long.MAX_VALUE : window.healEnd();
    }
}
