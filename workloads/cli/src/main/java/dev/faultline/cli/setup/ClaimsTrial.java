package dev.faultline.cli.setup;

import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.cli.console.GracefulShutdown;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.run.TestExecutor;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.search.record.DeploymentClaims;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Found;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One run of the test {@code survives-deploy} for {@code init}, which is not stored. */
final class ClaimsTrial {
    private final ProviderSource source;
    private final Test test;

    ClaimsTrial(SystemUnderTest system, ClassPathOption classPath) {
        this.source = classPath.defaultProvider(system);
        this.test = new TestBuilder(system, checkingMost(system, classPath))
                .provider(source)
                .with(Setting.FAULTS, List.of("upgrade"))
                .build(Seed.fresh());
    }

    /** A journey compares whole replies. A set reads all that the old version wrote, whereas a register is soon overwritten. */
    static Workload<?> checkingMost(SystemUnderTest system, ClassPathOption classPath) {
        return Stream.of(JourneyChecker.NAME, "set")
                .<Workload<?>>flatMap(
                        name -> Stream.ofNullable(classPath.workloads().get(name)))
                .filter(workload -> workload.canBeTriedOn(system))
                .findFirst()
                .orElseGet(() -> classPath.defaultWorkload(List.of(system)));
    }

    String workload() {
        return test.workload().name();
    }

    /** Returns what has become of the claims, or empty after Ctrl-C. */
    Optional<List<ClaimResult>> run(Path directory, Console console) throws InterruptedException {
        Provider provider = source.ready(test.system().image(test.options()), console);
        RunFolder folder = new RunFolder(directory);
        TestExecutor executor = new TestExecutor(test, provider, folder, console, Clock.system(), false);
        executor.runner().inTemporaryFolder();
        return GracefulShutdown.awaited(executor.runner()::stop, () -> {
            Optional<VerdictRecord> verdict = check(executor);
            if (GracefulShutdown.isEnding()) {
                console.line("stopped: the tests of the deployment were not written");
                return Optional.empty();
            }
            VerdictRecord record = verdict.orElseThrow();
            if (record.kind() != VerdictKind.VALID) {
                console.sentence("With all claims, the test is " + record.kind() + ": " + record.sentence());
            }
            return Optional.of(unlessRefuted(DeploymentClaims.read(folder), record.findings()));
        });
    }

    /** Under load, a claim holds if requests were served. If another checker found damage, any stage may have done it. */
    static List<ClaimResult> unlessRefuted(List<ClaimResult> claims, List<Found> findings) {
        return findings.stream()
                .filter(found ->
                        found.kind() == VerdictKind.INVALID && !found.checker().equals(DeploymentWording.DEPLOY))
                .findFirst()
                .map(violation -> claims.stream()
                        .map(result -> result.state() != State.HELD
                                ? result
                                : new ClaimResult(
                                        result.claim(),
                                        State.UNDECIDED,
                                        "the checker " + violation.checker() + " found a violation"))
                        .toList())
                .orElse(claims);
    }

    private static Optional<VerdictRecord> check(TestExecutor executor) throws InterruptedException {
        try {
            return Optional.of(executor.check());
        } catch (RuntimeException e) {
            if (GracefulShutdown.isEnding()) {
                return Optional.empty(); // The temporary directory is being removed, so the run cannot store its files.
            }
            throw StackSmokeRun.withoutPathsOfLogs(e);
        }
    }
}
