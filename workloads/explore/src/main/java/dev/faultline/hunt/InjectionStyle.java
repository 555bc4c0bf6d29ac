package dev.faultline.hunt;

import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.hunt.HuntScope.AllowedFault;
import java.util.List;
import java.util.Locale;

/** How a round injects its faults. A hunt first tries the styles in this order. */
enum InjectionStyle {
    /** A call-point search. {@link TierRoundPlanner} gives these a share of the time. */
    CALL_POINTS(1),
    /** A recorded load, and a start on each of its crash images. {@link CrashImageRoundPlanner} gives these a share of the time. */
    CRASH_IMAGES(1),

    /** Many quick crashes under heavy load, often of all nodes: these find writes that were acknowledged too early. */
    CRASHES(3),
    /** A catch-up search. {@link CatchUpRoundPlanner} gives these a share of the time. */
    CATCH_UPS(1),
    /** A crash-point search, or the repetition of its finding. {@link CrashPointRoundPlanner} gives these a share of the time. */
    CRASH_POINTS(1),
    /** Faults that last long enough for the other nodes to elect a new leader and go on. */
    FAILOVER(3),
    /** The declared upgrade or the rebuild of a member: first alone, and then among other faults. */
    DEPLOYMENT(3),
    /** A link dies or the leader lags, and the final failover then needs that link or node. */
    SEQUENCE(3),
    /** No faults and many clients: these find races between clients. */
    NO_FAULTS(1),
    /** On the links between tiers: lost replies, and kills of a caller whose callee is paused. */
    LINKS(3),
    /** Maintenance actions, while other faults come and go. */
    MAINTENANCE(2),
    /** A random subset of the kinds of fault, one fault at a time. */
    MIX(2),
    /** A random subset of the kinds of fault, several faults at a time. */
    OVERLAP(2),
    /** Kills of a node that logs a rare line or has just become the leader. In simulation, traps at random file calls. */
    TRIGGERS(2),
    /** Faults after a long time of heavy load, in which the system can take a snapshot and shorten its log. */
    AGED(1),
    /** A schedule from the guided search, which needs more rounds to learn from than a hunt in real time has. */
    GUIDED(2);

    private static final int NO_FAULTS_ON_ONE_NODE = 8;

    /** These rounds then take most of the time, and include the kinds of fault that other styles would mix. */
    private static final int FAILOVER_ON_CLUSTER = 8;

    private final int weight;

    InjectionStyle(int weight) {
        this.weight = weight;
    }

    /** Its name in the console and in {@code hunt.json}. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether such rounds get a share of the time instead of turns. No other round is planned while one runs. */
    boolean hasOwnBudget() {
        return this == CALL_POINTS || this == CRASH_IMAGES || this == CRASH_POINTS || this == CATCH_UPS;
    }

    /** Its share of the rounds relative to other styles; 0 if the allowed faults do not make such a round. */
    int weight(HuntScope scope) {
        if (scope.hasOnlyJourney() && this != CALL_POINTS) {
            return 0;
        }
        boolean oneNode = scope.nodeCounts().equals(List.of(1));
        int kinds = faults(scope).size();
        boolean realTime = scope.reach().realTime();
        return switch (this) {
            case CALL_POINTS -> TierRoundPlanner.searches(scope) ? weight : 0;
            case CATCH_UPS -> CatchUpRoundPlanner.searches(scope) ? weight : 0;
            case LINKS -> TierRoundPlanner.linkFaults(scope).isEmpty() ? 0 : weight;
            case CRASH_IMAGES -> scope.reach().imageShapes().isEmpty() ? 0 : weight;
            case CRASH_POINTS -> !realTime || scope.reach().traps().isEmpty() || !mayHitAny(scope) ? 0 : weight;
            case TRIGGERS ->
                mayHitAny(scope)
                                && (realTime
                                        ? scope.mayKillAny()
                                                && !scope.system().logs().isEmpty()
                                        : !scope.reach().traps().isEmpty())
                        ? weight
                        : 0;
            case AGED -> realTime && kinds > 0 ? weight : 0;
            case GUIDED -> !realTime && kinds > 0 ? weight : 0;
            case NO_FAULTS -> oneNode ? NO_FAULTS_ON_ONE_NODE : weight;
            case FAILOVER -> oneNode || kinds == 0 ? 0 : scope.testsCluster() ? FAILOVER_ON_CLUSTER : weight;
            case SEQUENCE -> scope.checksRedundancy() && kinds > 0 ? weight : 0;
            case OVERLAP -> oneNode || kinds < 2 ? 0 : weight;
            default -> kinds == 0 ? 0 : weight;
        };
    }

    private static boolean mayHitAny(HuntScope scope) {
        return !scope.hittable(scope.nodeCounts().get(0)).isEmpty();
    }

    /** The allowed faults that are characteristic of this style. */
    List<AllowedFault> faults(HuntScope scope) {
        return scope.faults().stream()
                .filter(fault -> !fault.isUpgrade() || this == DEPLOYMENT)
                .filter(fault -> scope.testsCluster() ? usesOnCluster(fault, scope) : uses(fault))
                .toList();
    }

    /** Almost any later fault would replace a dead connection, or make it look like the cause of another outage. */
    private boolean usesOnCluster(AllowedFault fault, HuntScope scope) {
        if (fault.killsConnections() && scope.checksRedundancy()) {
            return this == SEQUENCE;
        }
        return this == FAILOVER ? !fault.lasts() : uses(fault);
    }

    /** Whether its rounds on this system hold each fault until the quorum serves. */
    boolean awaitsFailovers(HuntScope scope) {
        return scope.testsCluster() && (this == FAILOVER || this == SEQUENCE);
    }

    private boolean uses(AllowedFault fault) {
        ProcessEffect effect = fault.kind().processEffect();
        return switch (this) {
            case CRASHES -> !fault.maintenance() && (effect == ProcessEffect.KILLED || effect == ProcessEffect.MAY_END);
            case CRASH_IMAGES, CRASH_POINTS, CATCH_UPS, TRIGGERS ->
                fault.maintenance() || effect == ProcessEffect.KILLED;
            case AGED ->
                fault.maintenance()
                        || effect == ProcessEffect.KILLED
                        || fault.kind().blocksLinks()
                        || fault.lasts();
            case FAILOVER, SEQUENCE ->
                fault.kind().blocksLinks() || effect == ProcessEffect.KILLED || effect == ProcessEffect.PAUSED;
            case NO_FAULTS, CALL_POINTS, LINKS -> false;
            case MAINTENANCE -> fault.maintenance();
            case DEPLOYMENT -> fault.isUpgrade() || fault.kind().shapes().contains(List.of("rebuild"));
            case MIX, OVERLAP, GUIDED -> true;
        };
    }
}
