package dev.faultline.harness.junit;

import dev.faultline.harness.client.Service;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.Write;
import dev.faultline.harness.cluster.docker.DockerProvider;
import dev.faultline.harness.cluster.docker.Images;
import dev.faultline.harness.internal.Daemons;
import dev.faultline.harness.junit.internal.AttachedCluster;
import dev.faultline.harness.junit.internal.AttachedSystem;
import dev.faultline.harness.junit.internal.Attachments;
import dev.faultline.harness.junit.internal.LambdaLoad;
import dev.faultline.harness.junit.internal.SharedClient;
import dev.faultline.harness.run.internal.settings.Setting;
import dev.faultline.harness.run.internal.settings.TestSettings;
import dev.faultline.harness.system.SystemUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testcontainers.containers.GenericContainer;

/**
 * Injects faults into the containers of an existing Testcontainers test, while the application runs in the test's JVM:
 *
 * <pre>{@code
 * static ChaosContainers chaos = new ChaosContainers();
 * static PostgreSQLContainer db = chaos.add("db", new PostgreSQLContainer("postgres:17"));
 *
 * chaos.test(new GrowOnlySet(), Sets.of(orders::place, orders::ids)).run();
 * }</pre>
 *
 * <p>The test still starts and stops its containers. They keep their ports and data during a run, and are healed after
 * it. No other test may use them meanwhile. {@link Chaos#run()} fails the test unless the verdict is VALID, or the one
 * given to {@link Chaos#expect}. The default faults are kill, pause, partition, slow, connection and lost replies.
 */
public final class ChaosContainers {
    private static final List<String> FAULTS =
            List.of("kill", "pause", "partition", "slow", "connection", "connection:lost-reply-client");
    private static final Duration TO_READ = Duration.ofSeconds(60);
    private static final String UNCOMMITTED =
            "; if the test has an open transaction, as with @Transactional, commit it";

    private final Attachments containers = new Attachments(ChaosContainers::images);

    private static Images images() {
        return ((DockerProvider) Runs.provider(Runs.source("docker"), Optional.of("keeper"), List.of())).images();
    }

    /**
     * Prepares a container for faults, and returns the same object.
     *
     * @param name its name in reports and in targets, as in {@code kill@db}
     * @throws IllegalArgumentException if the container has already started, or the name is not allowed
     */
    public <C extends GenericContainer<?>> C add(String name, C container) {
        containers.add(name, container);
        return container;
    }

    /**
     * Starts a test whose load is a lambda. Add its rules with {@link Chaos#always} and {@link Chaos#eventually}. The run
     * is VALID only if a {@link Chaos#sometimes} check turns from false to true, which shows that the load did work. An
     * {@link AssertionError} in the load makes it INVALID, even during a fault. Any other exception is a failed request.
     */
    public Chaos repeat(Write load) {
        return test(load).strictAssertions(true);
    }

    /** Like {@link #repeat}, but a failed assertion counts only outside the warm-up, faults and the recovery time after them. */
    public Chaos test(Write load) {
        return test(new LambdaLoad(), load::write);
    }

    /**
     * Starts a test in which all of the workload's threads call this application. Faultline never closes it.
     *
     * @throws IllegalStateException if an added container is not running
     */
    public <S extends Service> Chaos test(Workload<S> workload, S application) {
        AttachedSystem system = containers.system();
        SystemUnderTest called = new SharedClient(system, workload, cluster -> application).system();
        return new Chaos(called, workload, (chaos, provider) -> {
            if (provider != null) {
                throw new IllegalArgumentException(
                        "provider: the containers belong to the test; call run() without one");
            }
            return run(chaos, new AttachedCluster(system), application);
        });
    }

    private static ChaosRun run(Chaos chaos, AttachedCluster cluster, Service application) throws InterruptedException {
        TestSettings settings = chaos.settings();
        AttachedCluster.requireSupported(settings);
        if (settings.get(Setting.FAULTS).isEmpty() && !settings.has(Setting.SCHEDULE)) {
            chaos.faults(FAULTS.toArray(String[]::new));
        }
        if (application instanceof Sets set) {
            requireEmpty(set);
        }
        chaos.lacking(kinds -> AttachedCluster.lacking(Runs.source("docker").lacking(kinds)));
        ChaosRun run = Chaos.asExpected(chaos.execute(cluster));
        cluster.requireHealed();
        return run;
    }

    /**
     * An element of an earlier test would count as invented, or would hide the loss of an equal one. Another thread reads
     * the set, because the load does not see what the test's thread has deleted in an open transaction.
     */
    private static void requireEmpty(Sets set) throws InterruptedException {
        FutureTask<Integer> read = new FutureTask<>(() -> set.read().size());
        Daemons.create("first-read", read).start();
        try {
            int size = read.get(TO_READ.toSeconds(), TimeUnit.SECONDS);
            if (size > 0) {
                throw new IllegalStateException("the set must be empty at first, but its size is " + size
                        + ": delete the data of earlier tests" + UNCOMMITTED);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the application cannot read its set before any fault: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "the application did not read its set within " + TO_READ.toSeconds() + " s" + UNCOMMITTED, e);
        } finally {
            read.cancel(true);
        }
    }
}
