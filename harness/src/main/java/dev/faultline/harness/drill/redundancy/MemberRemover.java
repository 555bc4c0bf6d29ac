package dev.faultline.harness.drill.redundancy;

import dev.faultline.harness.drill.record.RedundancyRecord;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Watch;
import dev.faultline.harness.fault.kind.process.Kill;
import dev.faultline.harness.fault.kind.process.Pause;
import dev.faultline.harness.fault.record.ExitTimes;
import dev.faultline.harness.inject.FaultProcess;
import dev.faultline.harness.inject.ThreadedFaultInvoker;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.support.files.UncheckedIo;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Pauses members for a while, since a restart could cure their damage, or kills them. These faults are proved and stored like those of a load, but
 * in a directory of their own, because no history covers them.
 */
final class MemberRemover implements AutoCloseable {
    private final RunFolder run;
    private final FaultProcess faults;
    private final ThreadedFaultInvoker invoker;

    MemberRemover(Test test, Field field, RunFolder run) {
        this.run = run;
        RunFolder own = RedundancyRecord.faultsIn(run);
        UncheckedIo.run(() -> Files.createDirectories(own.path()));
        faults = new FaultProcess(
                field,
                new Watch(field),
                nodes -> test.system().quorum(nodes, test.workload().name(), test.options()),
                FaultPlan.none(),
                test.recoveryTime(),
                own,
                field.clock().nanos());
        invoker = new ThreadedFaultInvoker(faults);
    }

    /** @throws IllegalStateException if the members are not proved to have been away meanwhile, or something else happened */
    <T> T without(List<String> members, List<String> leaders, Supplier<T> work) {
        int number = inject(new Pause(new TreeSet<>(members)), leaders);
        T result = work.get();
        heal(number);
        return result;
    }

    /** Kills and restarts single members, until the run is stopped. */
    RebuiltMemberTrial.Kills kills(BooleanSupplier stopped) {
        Map<String, Integer> killed = new HashMap<>();
        return new RebuiltMemberTrial.Kills() {
            @Override
            public void kill(String member) {
                if (stopped.getAsBoolean()) {
                    throw new IllegalStateException("the run was stopped");
                }
                killed.put(member, inject(new Kill(new TreeSet<>(List.of(member))), List.of()));
            }

            @Override
            public void restart(String member) {
                heal(Objects.requireNonNull(killed.remove(member)));
            }

            @Override
            public void awaitRecovery() {
                if (!MemberRemover.this.awaitRecovery(stopped)) {
                    throw new IllegalStateException("the cluster did not recover after a kill");
                }
            }
        };
    }

    private int inject(Fault fault, List<String> leaders) {
        int number = faults.control().add(fault, Duration.ZERO, leaders);
        perform("inject", number);
        return number;
    }

    private void heal(int number) {
        perform("heal", number);
        FaultsRecord record = faults.record();
        if (!record.incidents().isEmpty()) {
            throw new IllegalStateException(record.incidents().get(0));
        }
        if (faults.control().proof(number).isEmpty()) {
            FaultsRecord.Window window = record.faults().get(number - 1);
            throw new IllegalStateException("the " + window.summary() + " was not proved: "
                    + Optional.ofNullable(window.proof())
                            .map(FaultsRecord.Proof::summary)
                            .orElseGet(window::whyUnfinished));
        }
    }

    boolean awaitRecovery(BooleanSupplier stopped) {
        return faults.control().awaitRecovery(stopped);
    }

    private void perform(String step, int number) {
        CompletableFuture<Completion> done = new CompletableFuture<>();
        invoker.invoke(new Invocation(0, 0, 0, step, number), done::complete);
        done.join();
    }

    /** The check of the logs needs to know of the exits that a restart policy excuses. */
    @Override
    public void close() {
        invoker.close();
        ExitTimes.read(RedundancyRecord.faultsIn(run))
                .exits()
                .forEach(exit ->
                        ExitTimes.add(run, exit.node(), Instant.ofEpochMilli(exit.epochMillis()), exit.excused()));
    }
}
