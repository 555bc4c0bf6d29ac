package dev.faultline.harness.junit;

import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds and executes a run without annotations, for suites that compute what they run:
 *
 * <pre>{@code
 * ChaosRun run = Chaos.test(new Etcd(), new Register()).nodes(5).faults("partition", "kill")
 *         .timeLimit(ofSeconds(60)).seed(42).run();
 * assertThat(run).isValid().everyFaultProved();
 * }</pre>
 *
 * <p>The defaults are the same as on the command line.
 */
public final class Chaos {
    private final SystemUnderTest system;
    private final TestBuilder test;
    private Path results = Settings.results();
    private @Nullable Long seed;

    private Chaos(SystemUnderTest system, Workload<?> workload) {
        this.system = system;
        this.test = new TestBuilder(system, workload);
    }

    public static Chaos test(SystemUnderTest system, Workload<?> workload) {
        return new Chaos(system, workload);
    }

    /** The number of nodes, from 1 to 20. */
    public Chaos nodes(int nodes) {
        test.nodes(nodes);
        return this;
    }

    /**
     * The number of clients, or a multiple of the node count such as {@code 2n}. Default: {@code 2n}, but 20 for one
     * node outside simulation.
     */
    public Chaos concurrency(String clients) {
        test.concurrency(clients);
        return this;
    }

    /** Operations per second, over all clients. */
    public Chaos rate(double rate) {
        test.rate(rate);
        return this;
    }

    /** A rate that changes: a ramp such as {@code 50..2000}, or stages such as {@code 50:10s,500:5s,50}. */
    public Chaos rate(String shape) {
        test.rate(shape);
        return this;
    }

    /** Sends requests on schedule, whatever the replies. {@link #concurrency} limits the requests in flight. */
    public Chaos openLoop() {
        test.openLoop(true);
        return this;
    }

    /** How long the workload runs. */
    public Chaos timeLimit(Duration limit) {
        test.timeLimit(limit);
        return this;
    }

    /** The kinds of fault to inject, in a random order that the seed decides. */
    public Chaos faults(String... kinds) {
        test.faults(List.of(kinds));
        return this;
    }

    /** Injects exactly the faults in this schedule file instead of random ones. */
    public Chaos schedule(Path file) {
        test.schedule(file);
        return this;
    }

    /** Which nodes faults target: {@code one}, {@code minority}, {@code majority}, {@code all}, {@code leader}. */
    public Chaos targets(String... words) {
        test.targets(List.of(words));
        return this;
    }

    /** The time without a fault before each fault. */
    public Chaos faultInterval(Duration interval) {
        test.faultInterval(interval);
        return this;
    }

    /** How long each random fault lasts. By default its kind decides. */
    public Chaos faultHold(Duration time) {
        test.faultHold(time);
        return this;
    }

    /** Up to how many random faults are active at once; 1 by default. */
    public Chaos overlap(int most) {
        test.overlap(most);
        return this;
    }

    /** How long a client waits before the outcome of an operation counts as unknown. */
    public Chaos opTimeout(Duration timeout) {
        test.opTimeout(timeout);
        return this;
    }

    /** An operation that takes longer counts as down in availability and recovery. */
    public Chaos slowAfter(Duration time) {
        test.slowAfter(time);
        return this;
    }

    /** How long the cluster may take to recover after the last heal. */
    public Chaos recoveryTime(Duration time) {
        test.recoveryTime(time);
        return this;
    }

    /** Requires progress in a fifth of the gaps between faults instead of during each fault. */
    public Chaos safetyOnly() {
        test.safetyOnly(true);
        return this;
    }

    /** Keeps a pcap file of each node's packets in the run's directory. The files may contain passwords. */
    public Chaos capture() {
        test.capture(true);
        return this;
    }

    /** Takes a backup at this time, and after the load destroys the data, restores the backup and checks it. */
    public Chaos backupAt(Duration time) {
        test.backupAt(time);
        return this;
    }

    /** The mean latency between nodes without faults. Only a simulation can set it; by default the seed decides. */
    public Chaos latency(Duration mean) {
        test.latency(mean);
        return this;
    }

    /** An option of the system or the workload. */
    public Chaos option(String name, String value) {
        test.option(name, value);
        return this;
    }

    /** The expected verdict. It is stored with the run; the caller must assert it. */
    public Chaos expect(String verdict) {
        test.expect(verdict);
        return this;
    }

    /** Bounds on what the run measures, each such as {@code recovery<10s}: a run that breaks one is invalid. */
    public Chaos objectives(String... bounds) {
        test.objectives(List.of(bounds));
        return this;
    }

    /**
     * The seed, which decides every random choice. Default: the property {@code faultline.seed}, or a new seed, which
     * is printed.
     */
    public Chaos seed(long value) {
        seed = value;
        return this;
    }

    /** The directory that runs are stored in. Default: {@code results} at the top of the project. */
    public Chaos results(Path folder) {
        results = folder;
        return this;
    }

    /**
     * Executes and checks the run on the system's default provider, which for most systems is the local Docker engine.
     *
     * @throws IllegalArgumentException if a setting is invalid
     * @throws org.opentest4j.TestAbortedException if the provider is not available
     * @throws InterruptedException when interrupted
     */
    public ChaosRun run() throws InterruptedException {
        String provider = system.providers().get(0);
        ProviderSource source = system.ownProvider().orElseGet(() -> Runs.source(provider));
        test.provider(provider, source::injects, source.choosesLatency()).lacking(source::lacking);
        dev.faultline.harness.run.Test resolved = resolve();
        Runs.tellLeftOut(source, resolved);
        return Runs.execute(resolved, Runs.provider(new Place(source, system, Map.of()), resolved.options()), results);
    }

    /**
     * Executes and checks the run on the given provider.
     *
     * @throws IllegalArgumentException if a setting is invalid
     * @throws InterruptedException when interrupted
     */
    public ChaosRun run(Provider provider) throws InterruptedException {
        test.provider(provider.name(), provider::injects, provider.choosesLatency());
        return Runs.execute(resolve(), provider, results);
    }

    private dev.faultline.harness.run.Test resolve() {
        long chosen = Optional.ofNullable(seed)
                .or(Settings::seed)
                .orElseGet(() -> Seed.fresh().value());
        return test.build(new Seed(chosen), Caller.again(chosen));
    }
}
