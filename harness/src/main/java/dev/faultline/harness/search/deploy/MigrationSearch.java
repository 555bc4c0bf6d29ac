package dev.faultline.harness.search.deploy;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.fault.call.CallTraffic;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.frame.SearchProgress;
import dev.faultline.harness.search.frame.TrialSelection;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.system.version.StackVersion;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interrupts an upgrade at its durable calls. It repeats the first trial of each symptom, and adds the later ones to that finding. */
final class MigrationSearch extends DeploymentSearch {
    private static final String CHECKER = "migration";

    /** A search that has a finding begins no further trial after this long, because most others would only repeat it. */
    private static final Duration ENOUGH = Duration.ofMinutes(3);

    private final Request request;
    private final StoredData data;
    private final Map<Remains.Kind, MigrationTrial> proved = new EnumMap<>(Remains.Kind.class);
    private final List<String> late = new ArrayList<>();
    private List<MigrationTrial> trials = List.of();
    private @Nullable UndisturbedUpgrade usual;

    /**
     * What the test asks for, and what only this search needs of the run.
     *
     * @param timeLimit after which no trial begins; empty unless the user has set one
     * @param muted the symptoms that do not fail the test
     * @param save keeps the files of all containers, and returns what restores them
     */
    record Request(
            Traps traps,
            TrialSelection selection,
            Optional<Duration> timeLimit,
            List<String> muted,
            CallTraffic traffic,
            Supplier<Runnable> save) {}

    MigrationSearch(DeploymentParts parts, Request request, StoredData data) {
        super(parts);
        this.request = request;
        this.data = data;
    }

    @Override
    public void observe() {
        parts.requireChange();
        parts.progress().report("filled", parts.title(StackVersion.OLD) + " has served " + data.fill());
        // Work that follows the last reply belongs to the old version's data.
        parts.timer().pause(JourneyReplays.BETWEEN_SAMPLES);
    }

    @Override
    void deploy() {
        parts.progress().begin("stopping the old version, and keeping its data");
        RepeatedUpgrade upgrade = new RepeatedUpgrade(parts, data, request.traffic, request.save);
        UndisturbedUpgrade undisturbed = upgrade.learn();
        usual = undisturbed;
        MigrationPlan plan = MigrationPlan.of(request.traps, undisturbed.calls(), this::hasReplica, request.selection);
        trials = plan.all();
        parts.progress()
                .report(
                        "plan",
                        "the upgrade makes " + undisturbed.calls().size() + " durable calls in "
                                + Excerpts.seconds(undisturbed
                                        .startTime()
                                        .truncatedTo(ChronoUnit.SECONDS)
                                        .plusSeconds(1))
                                + "; " + plan.selected().size() + " of " + trials.size() + " trials are selected");
        try {
            tryAll(plan.selected(), upgrade, undisturbed);
        } finally {
            if (!parts.timer().isStopped()) {
                parts.progress().begin("starting the stack again");
                upgrade.leaveRunning();
            }
        }
    }

    private boolean hasReplica(String caller) {
        return parts.stack().secondReplicaOf(caller).isPresent();
    }

    private void tryAll(List<MigrationTrial> selected, RepeatedUpgrade upgrade, UndisturbedUpgrade undisturbed) {
        long began = parts.timer().now();
        for (int done = 0; done < selected.size(); done++) {
            Duration elapsed = parts.timer().since(began);
            if (failsTest() && request.selection.trialTime().isEmpty() && elapsed.compareTo(ENOUGH) > 0) {
                return;
            } else if (request.timeLimit
                    .filter(limit -> parts.progress().elapsed().compareTo(limit) > 0)
                    .isPresent()) {
                throw new SearchEnded("it reached its --time-limit");
            } else if (!request.selection.hasTime(elapsed)) {
                leaveOut(selected.subList(done, selected.size()));
                return;
            }
            Duration each = done == 0 ? undisturbed.startTime().multipliedBy(2) : elapsed.dividedBy(done);
            parts.progress().beginTrial(done + 1L, selected.size(), each.multipliedBy(selected.size() - done));
            perform(selected.get(done), upgrade);
        }
    }

    private boolean failsTest() {
        return proved.keySet().stream().anyMatch(kind -> !request.muted.contains(Symptoms.of(CHECKER, kind.symptom)));
    }

    /** All calls of a new migration are new, so a sample of them is complete with the trials that it had time for. */
    private void leaveOut(List<MigrationTrial> rest) {
        rest.forEach(trial -> trial.outcome = Outcome.NOT_SELECTED);
    }

    private void perform(MigrationTrial trial, RepeatedUpgrade upgrade) {
        long began = parts.timer().now();
        RepeatedUpgrade.Result result = upgrade.perform(trial.trap, usual(), Optional.empty());
        trial.took = parts.timer().since(began);
        trial.remains = result.remains();
        trial.outcome = result.sprang() ? Outcome.UNDECIDED : Outcome.NOT_REACHED;
        if (trial.remains.isPresent() && !hasFailed(trial)) {
            confirm(trial, result, upgrade);
        }
        if (result.sprang() && trial.remains.isEmpty()) {
            trial.outcome = Outcome.PASSED;
        }
    }

    /** Proves what the trial has left behind, or withdraws it if time explains it. Otherwise it stays a doubt. */
    private void confirm(MigrationTrial trial, RepeatedUpgrade.Result first, RepeatedUpgrade upgrade) {
        Remains.Kind kind = first.remains().orElseThrow().kind();
        parts.progress().report(SearchProgress.REPEATING, kind.symptom + " " + trial.situation());
        if (kind == Remains.Kind.WRONG_DATA) {
            usual = upgrade.control(usual());
            if (usual().firstWrong(first.replies()).isEmpty()) {
                trial.remains = Optional.empty();
                return;
            }
        }
        if (kind != Remains.Kind.HALF_APPLIED) {
            parts.progress().waiting(parts.recoveryTime(), "that to go away by itself (--recovery-time)");
        }
        RepeatedUpgrade.Result again = upgrade.perform(trial.trap, usual(), first.remains());
        if (again.remains().filter(second -> second.kind() == kind).isPresent()) {
            // Only the second attempt of a start has had the whole time.
            trial.remains = kind == Remains.Kind.WRONG_DATA ? wrongDataOf(first) : again.remains();
            proved.put(kind, trial);
            parts.progress().report(SearchProgress.FOUND, sentenceOf(trial));
        } else if (again.remains().isEmpty() && again.wasLate()) {
            late.add(sentenceOf(trial) + ", but that went away within the recovery time");
            trial.remains = Optional.empty();
        }
    }

    private Optional<Remains> wrongDataOf(RepeatedUpgrade.Result result) {
        List<String> log = result.remains().orElseThrow().log();
        return usual().firstWrong(result.replies()).map(wrong -> Remains.of(wrong, log));
    }

    private UndisturbedUpgrade usual() {
        return Objects.requireNonNull(usual);
    }

    private static String sentenceOf(MigrationTrial trial) {
        Remains remains = trial.remains.orElseThrow();
        return trial.situation() + ", " + remains.kind().remainder + " remained: " + remains.clause();
    }

    private boolean hasFailed(MigrationTrial trial) {
        return trial.remains
                .filter(remains -> proved.containsKey(remains.kind()))
                .isPresent();
    }

    private Failure failureOf(MigrationTrial example) {
        Remains remains = example.remains.orElseThrow();
        Stream<MigrationTrial> alike = trials.stream()
                .filter(trial -> trial.remains
                        .filter(other -> other.kind() == remains.kind())
                        .isPresent());
        List<String> traps = Stream.concat(Stream.of(example), alike)
                .map(MigrationTrial::text)
                .distinct()
                .toList();
        String others = traps.size() == 1 ? "" : " (1 of " + traps.size() + " trials with this symptom)";
        return new Failure(
                CHECKER,
                remains.kind().symptom,
                sentenceOf(example) + others,
                traps,
                remains.differences(),
                remains.log());
    }

    @Override
    DeploymentSeen seen() {
        Optional<UndisturbedUpgrade> undisturbed = Optional.ofNullable(usual);
        List<DurableCall> calls = undisturbed.map(UndisturbedUpgrade::calls).orElse(List.of());
        return new DeploymentSeen(
                parts.deployment().nameOf(StackVersion.OLD),
                parts.deployment().nameOf(StackVersion.NEW),
                List.of(),
                new DeploymentSeen.Migration(
                        calls.stream()
                                .map(call -> new DeploymentSeen.DurableCall(
                                        call.after().text(), call.before().text(), call.statement()))
                                .toList(),
                        undisturbed.map(one -> one.startTime().toMillis()).orElse(0L),
                        calls.stream().anyMatch(call -> hasReplica(call.after().caller()))),
                undisturbed.map(UndisturbedUpgrade::fieldsCompared).orElse(0),
                proved.values().stream().map(this::failureOf).toList(),
                trials.stream()
                        .filter(trial -> trial.remains.isPresent() && !hasFailed(trial))
                        .map(trial -> sentenceOf(trial) + ", but that did not recur")
                        .toList(),
                undisturbed.isPresent()
                        ? Stream.concat(late.stream().limit(1), data.warnings().stream())
                                .toList()
                        : List.of());
    }

    @Override
    List<Trial> trials() {
        return trials.stream()
                .map(trial -> {
                    Trial record = trial.record(parts.fault().name());
                    return hasFailed(trial) ? record.with(Outcome.FAILED) : record;
                })
                .toList();
    }
}
