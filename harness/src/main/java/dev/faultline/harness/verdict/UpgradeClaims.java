package dev.faultline.harness.verdict;

import static dev.faultline.harness.verdict.UpgradeReplies.on;
import static dev.faultline.harness.verdict.UpgradeReplies.select;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.support.ServiceReads;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.fault.record.UpgradeCourse.Period;
import dev.faultline.harness.fault.record.UpgradeCourse.Stage;
import dev.faultline.harness.search.record.DeploySymptoms;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.service.steady.RequestKind;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.verdict.UpgradeReplies.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides the three claims of a deployment for one upgrade under load. Whether the data was right is left to the workload's checker. */
final class UpgradeClaims {
    /**
     * @param symptom null unless the claim has failed
     * @param isDoubt whether it is undecided although this test should have decided it
     */
    record Outcome(ClaimResult result, @Nullable String symptom, boolean isDoubt) {}

    private final Window upgrade;
    private final UpgradeCourse course;
    private final FaultsRecord faults;
    private final Topology topology;
    private final Set<String> reads;
    private final UpgradeReplies replies;

    /** @param reads the workload's functions that only read */
    UpgradeClaims(
            Window upgrade,
            UpgradeCourse course,
            FaultsRecord faults,
            List<Operation> operations,
            Topology topology,
            Set<String> reads) {
        this.upgrade = upgrade;
        this.course = course;
        this.faults = faults;
        this.topology = topology;
        this.reads = reads;
        this.replies = new UpgradeReplies(operations, upgrade, faults);
    }

    /** In the order of {@link Claim}. */
    List<Outcome> decide() {
        return List.of(
                failure(Stage.JOB, Stage.START, Stage.NEW_VERSION).orElseGet(this::keepsData),
                failure(Stage.SIDE_BY_SIDE)
                        .filter(any -> course.claimsSideBySide())
                        .orElseGet(this::sideBySide),
                failure(Stage.ROLLBACK).orElseGet(this::rollback));
    }

    private Optional<Outcome> failure(Stage... stages) {
        return course.failures().stream()
                .filter(failure -> List.of(stages).contains(failure.stage()))
                .findFirst()
                .map(failure -> failed(failure.stage(), failure.sentence()));
    }

    private Outcome failed(Stage stage, String observation) {
        String oldVersion = "the old version (" + course.oldVersion() + ")";
        String newVersion = "the new version (" + course.newVersion() + ")";
        String sentence = switch (stage) {
                    case JOB -> "a job of " + newVersion + " failed: ";
                    case START -> newVersion + " did not start: ";
                    case NEW_VERSION -> newVersion + " failed after the upgrade: ";
                    case SIDE_BY_SIDE -> oldVersion + " failed side by side with " + newVersion + ": ";
                    case ROLLBACK -> oldVersion + " failed after the rollback from " + newVersion + ": ";
                }
                + observation;
        Claim claim = switch (stage) {
            case JOB, START, NEW_VERSION -> Claim.KEEPS_DATA;
            case SIDE_BY_SIDE -> Claim.SIDE_BY_SIDE;
            case ROLLBACK -> Claim.ROLLBACK;
        };
        return earlierDamage()
                .map(fault -> doubt(claim, sentence + "; " + fault.name() + " may have damaged its data"))
                .orElseGet(() -> new Outcome(new ClaimResult(claim, State.FAILED, sentence), symptom(stage), false));
    }

    private static String symptom(Stage stage) {
        return switch (stage) {
            case JOB, START -> DeploySymptoms.DOES_NOT_START;
            case NEW_VERSION -> DeploySymptoms.FAILS;
            case SIDE_BY_SIDE -> DeploySymptoms.SIDE_BY_SIDE;
            case ROLLBACK -> DeploySymptoms.ROLLBACK;
        };
    }

    private Optional<Window> earlierDamage() {
        return faults.faults().stream()
                .filter(fault -> fault.has(FaultEffect.DAMAGES_DATA) && fault.injectStart() < upgrade.injectStart())
                .findFirst();
    }

    private Outcome keepsData() {
        Optional<Period> upgraded = firstPeriod(Stage.NEW_VERSION);
        if (upgraded.isEmpty()) {
            return gap(Claim.KEEPS_DATA, "the upgrade was not completed");
        }
        Period period = upgraded.get();
        long until = course.claimsRollback() ? replies.end(period) : nextUpgrade();
        List<Operation> sent = replies.between(replies.start(period), until);
        return judge(Claim.KEEPS_DATA, period, replies.onOneVersion(period, until), () -> {
            if (writes(replies.between(0, Long.MAX_VALUE)).isEmpty()) {
                return gap(Claim.KEEPS_DATA, "the workload writes nothing");
            }
            List<Operation> stored = select(writes(replies.before()), Operation::isOk);
            if (stored.isEmpty()) {
                return doubt(Claim.KEEPS_DATA, "the old version had acknowledged no write before the upgrade");
            }
            if (writes(sent).stream().noneMatch(Operation::isOk)) {
                return unshown(Claim.KEEPS_DATA, period, "the new version acknowledged no write");
            }
            if (course.claimsRollback() && sent.stream().noneMatch(this::returnsData)) {
                return gap(Claim.KEEPS_DATA, "this test read nothing between the upgrade and the rollback");
            }
            if (course.claimsRollback() && !showsData(sent, stored)) {
                return unshown(Claim.KEEPS_DATA, period, "no read before the rollback showed the old version's data");
            }
            return held(Claim.KEEPS_DATA, "it took over " + NameListFormat.count(stored.size(), "acknowledged write"));
        });
    }

    /** The final reads follow a rollback, and the checker of a set may skip the results of the reads under load. */
    private boolean showsData(List<Operation> sent, List<Operation> stored) {
        List<@Nullable Object> elements =
                stored.stream().<@Nullable Object>map(Operation::argument).toList();
        return sent.stream()
                .filter(operation -> operation.isOk() && returnsData(operation))
                .anyMatch(read -> !ServiceReads.is(read.function(), read.argument())
                        || (read.result() instanceof Collection<?> found
                                && new HashSet<>(found).containsAll(elements)));
    }

    private Outcome sideBySide() {
        if (!course.hasReplicas() || !course.claimsSideBySide()) {
            State state = course.hasReplicas() ? State.NOT_CLAIMED : State.NOT_APPLICABLE;
            return new Outcome(new ClaimResult(Claim.SIDE_BY_SIDE, state, ""), null, false);
        }
        List<Outcome> outcomes = new ArrayList<>();
        for (Period mixed : course.periodsOf(Stage.SIDE_BY_SIDE)) {
            if (mixed.oldNodes().isEmpty() || mixed.newNodes().isEmpty()) {
                continue;
            }
            Optional<Period> control = firstPeriod(Stage.NEW_VERSION).filter(any -> !isCluster(mixed));
            Outcome outcome =
                    judge(Claim.SIDE_BY_SIDE, mixed, replies.sideBySide(mixed, control), () -> bothServed(mixed));
            // The later periods of a group are too short for clients to settle.
            if (mixed.newNodes().size() == 1 || outcome.symptom() != null) {
                outcomes.add(outcome);
            }
        }
        return worst(outcomes).orElseGet(() -> gap(Claim.SIDE_BY_SIDE, "the upgrade ended before both versions ran"));
    }

    private boolean isCluster(Period mixed) {
        return topology.groupOf(mixed.newNodes().get(0))
                .map(group -> group.hasLeader() || group.quorum() > 1)
                .orElse(true);
    }

    private Outcome bothServed(Period mixed) {
        List<Operation> sent = replies.between(replies.start(mixed), replies.end(mixed));
        boolean apart = replies.tellsReplicasApart(mixed);
        List<Operation> served = select(sent, UpgradeReplies::serves);
        if (!writes(replies.before()).isEmpty() && writes(served).stream().noneMatch(Operation::isOk)) {
            return unshown(Claim.SIDE_BY_SIDE, mixed, "no write succeeded while both versions ran");
        }
        if (served.isEmpty()) {
            return unshown(Claim.SIDE_BY_SIDE, mixed, "no request succeeded while both versions ran");
        }
        if (!apart) {
            return held(
                    Claim.SIDE_BY_SIDE,
                    "the stack served " + tally(served) + "; clients cannot tell which replica did");
        }
        List<Operation> byOld = on(mixed.oldNodes(), served);
        List<Operation> byNew = on(mixed.newNodes(), served);
        return byOld.isEmpty() || byNew.isEmpty()
                ? unshown(Claim.SIDE_BY_SIDE, mixed, "only one version served requests while both ran")
                : held(Claim.SIDE_BY_SIDE, "old replicas served " + tally(byOld) + ", and the new one " + tally(byNew));
    }

    private Outcome rollback() {
        if (!course.claimsRollback()) {
            return new Outcome(new ClaimResult(Claim.ROLLBACK, State.NOT_CLAIMED, ""), null, false);
        }
        return firstPeriod(Stage.ROLLBACK)
                .map(period -> judge(Claim.ROLLBACK, period, replies.onOneVersion(period, nextUpgrade()), () -> {
                    List<Operation> served =
                            select(replies.between(replies.start(period), nextUpgrade()), Operation::isOk);
                    return served.isEmpty()
                            ? unshown(Claim.ROLLBACK, period, "no request succeeded after the rollback")
                            : held(Claim.ROLLBACK, "it served " + tally(served));
                }))
                .orElseGet(() -> gap(Claim.ROLLBACK, "the rollback was not completed"));
    }

    private Outcome judge(Claim claim, Period period, List<Problem> problems, Supplier<Outcome> withoutProblems) {
        String logged = period.loggedError().isEmpty() ? "" : "; " + period.loggedError();
        return problems.stream()
                .filter(Problem::isProved)
                .findFirst()
                .map(problem -> failed(period.stage(), problem.sentence() + logged))
                .or(() -> problems.stream()
                        .findFirst()
                        .map(problem -> unshown(claim, period, problem.sentence() + logged)))
                .orElseGet(withoutProblems);
    }

    /** A failure, or else a doubt, or else a success. A time in which other faults hid a claim takes nothing from another. */
    static Optional<Outcome> worst(List<Outcome> ofOneClaim) {
        return ofOneClaim.stream()
                .filter(outcome -> outcome.symptom() != null)
                .findFirst()
                .or(() -> ofOneClaim.stream().filter(Outcome::isDoubt).findFirst())
                .or(() -> ofOneClaim.stream()
                        .filter(outcome -> outcome.result().state() == State.HELD)
                        .findFirst())
                .or(() -> ofOneClaim.stream().findFirst());
    }

    private Optional<Period> firstPeriod(Stage stage) {
        return course.periodsOf(stage).stream().findFirst();
    }

    private long nextUpgrade() {
        return faults.faults().stream()
                .filter(fault -> fault.kind().equals(upgrade.kind()) && fault.injectStart() > upgrade.injectStart())
                .mapToLong(Window::injectStart)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean isWrite(Operation operation) {
        return RequestKind.writes(reads, operation.function(), operation.argument());
    }

    /** A transaction reads although it writes. */
    private boolean returnsData(Operation operation) {
        return !isWrite(operation) || !RequestKind.of(operation).equals(operation.function());
    }

    private List<Operation> writes(List<Operation> operations) {
        return select(operations, this::isWrite);
    }

    private String tally(List<Operation> served) {
        int writes = writes(served).size();
        return NameListFormat.count(writes, "write") + " and " + NameListFormat.count(served.size() - writes, "read");
    }

    private static Outcome held(Claim claim, String detail) {
        return new Outcome(new ClaimResult(claim, State.HELD, detail), null, false);
    }

    private Outcome unshown(Claim claim, Period period, String why) {
        return replies.isDisturbed(replies.start(period), replies.end(period))
                ? gap(claim, "other faults were active, and " + why)
                : doubt(claim, why);
    }

    private static Outcome doubt(Claim claim, String why) {
        return new Outcome(new ClaimResult(claim, State.UNDECIDED, why), null, true);
    }

    static Outcome gap(Claim claim, String why) {
        return new Outcome(new ClaimResult(claim, State.UNDECIDED, why), null, false);
    }
}
