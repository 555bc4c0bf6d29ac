package dev.faultline.workloads.txn;

import static dev.faultline.harness.generator.Generators.eachThread;
import static dev.faultline.harness.generator.Generators.once;
import static dev.faultline.harness.generator.Generators.repeat;

import dev.faultline.checkers.collections.MonotonicChecker;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.harness.client.Transactions.Transaction;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Clients increment and read one number, which must never appear to decrease. */
public final class Monotonic extends RowWorkload {
    private static final String READ = "read";
    private static final String INCREMENT = "increment";
    private static final Option ACROSS = Option.oneOf(
            "across-processes",
            "yes: a read must not return a lower value than any client read earlier; no: it must not return a lower"
                    + " value than the same client read earlier",
            "no",
            "yes");

    @Override
    public List<Option> options() {
        return List.of(ACROSS, WriteNodes.OPTION);
    }

    @Override
    public Generator operations(Shape shape, Options options) {
        WriteNodes writers = WriteNodes.of(shape, options);
        return repeat(turn ->
                Operation.of(writers.mayWrite(turn.thread()) && turn.dice().below(2) == 0 ? INCREMENT : READ));
    }

    @Override
    public Generator finalOperations(Shape shape, Options options) {
        return eachThread(once(Operation.of(READ)));
    }

    @Override
    Completion perform(Transaction transaction, Invocation invocation) throws Exception {
        return Completion.ok(invocation.function().equals(READ) ? number(transaction, 0) : increment(transaction, 0));
    }

    @Override
    public Set<String> functions() {
        return Set.of(READ, INCREMENT);
    }

    @Override
    public boolean canBeRouted(Options options) {
        return WriteNodes.allWrite(options);
    }

    @Override
    public Checker checker(Options options) {
        MonotonicChecker checker = new MonotonicChecker();
        return new EnoughEvidence(
                options.get(ACROSS.name()).equals("yes") ? checker.acrossProcesses() : checker,
                (history, found) -> lack(history));
    }

    /** The checker ignores reads of null, which could hide that the number was lost. */
    private static Optional<String> lack(History history) {
        Set<@Nullable Object> values = new HashSet<>();
        history.ok(READ).forEach(read -> values.add(read.result()));
        return values.contains(null)
                ? Optional.of("a read returned null; a client must return 0 if the number was never incremented")
                : EnoughEvidence.tooFew(values.size(), "different values in reads");
    }
}
