package dev.faultline.harness.run.stage;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.capability.ReadsList;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.metrics.sampling.PeriodicTask;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.store.load.ListLengthsRecord;
import dev.faultline.harness.store.load.ListLengthsRecord.Sample;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a declared list about once a second until the first fault. The final reads
 * alone cannot tell a list that shows only its newest rows from one that has lost the older ones.
 */
@SuppressWarnings("try") // close() may be interrupted, as when the run ends
final class ListLengthSampler implements RunParticipant {
    private static final Logger LOG = LoggerFactory.getLogger(ListLengthSampler.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Slow reads take at most a fifth of the time. */
    private static final int INTERVAL_IN_READS = 5;

    /** Reading a longer list would disturb the load. */
    private static final int ROWS_MAX = 2_500;

    private static final Duration FILL_TIME_MAX = Duration.ofMinutes(3);

    private final RunContext run;
    private final AtomicLong acknowledged = new AtomicLong();
    private final List<Sample> samples = new CopyOnWriteArrayList<>();
    private BooleanSupplier faultBegan = () -> false;
    private @Nullable PeriodicTask reads;
    private volatile boolean loadEnded;
    private long nextAt;

    ListLengthSampler(RunContext run) {
        this.run = run;
        nextAt = run.clock.nanos();
    }

    @Override
    public void faultsPlanned(BooleanSupplier began) {
        faultBegan = began;
        int rows = run.test.settings().get(Setting.LIST_ROWS);
        run.needsLoad = run.needsLoad.or(now ->
                reads != null && acknowledged.get() > 0 && acknowledged.get() < rows && now < FILL_TIME_MAX.toNanos());
    }

    @Override
    public void loadStarted(Field field, long origin) {
        Node node = run.entry(field.cluster()).get(0);
        try (ClientProcess client = run.connections.open(node, 0, TIMEOUT)) {
            if (client instanceof ReadsList list && list.mayBeCapped()) {
                reads = new PeriodicTask("list length", INTERVAL, run.clock, () -> sample(node));
            }
        } catch (Exception e) {
            LOG.warn("no client could be opened for the length of the list", e);
        }
    }

    private void sample(Node node) {
        long rows = acknowledged.get();
        long began = run.clock.nanos();
        // The reads would add to the latencies that an objective limits, and would pass for idle calls.
        if (began < nextAt
                || rows == 0
                || rows > ROWS_MAX
                || loadEnded
                || run.sendsSingleOperations()
                || faultBegan.getAsBoolean()
                || !run.test.objectives().isEmpty()) {
            return;
        }

        try (ClientProcess client = run.connections.open(node, 0, TIMEOUT)) {
            Completion read = client.invoke(new Invocation(began, 0, -1, "read", null));
            nextAt = began + INTERVAL_IN_READS * (run.clock.nanos() - began);
            if (read.value() instanceof Collection<?> elements && !faultBegan.getAsBoolean()) {
                samples.add(new Sample(rows, elements.size()));
            }
        } catch (Exception e) {
            LOG.info("the length of the list could not be read", e);
        }
    }

    @Override
    public ClientProcess observe(ClientProcess client) {
        return new ClientProcess() {
            @Override
            public Completion invoke(Invocation invocation) throws Exception {
                Completion done = client.invoke(invocation);
                if (invocation.function().equals("add") && done.outcome() == Completion.Outcome.OK) {
                    acknowledged.incrementAndGet();
                }
                return done;
            }

            @Override
            public void close() throws Exception {
                client.close();
            }
        };
    }

    @Override
    public void beforeFinalReads(boolean recovered) {
        loadEnded = true;
    }

    @Override
    public void closeLoad() {
        if (reads != null) {
            reads.end();
            new ListLengthsRecord(samples).write(run.folder);
        }
    }
}
