package dev.faultline.workloads.txn;

import dev.faultline.harness.client.NeedsClient;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.Transactions.Transaction;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.SystemUnderTest;
import java.time.Duration;
import java.util.List;

/** A workload in which each operation is one transaction on rows. */
@NeedsClient(Transactions.Offered.class)
abstract class RowWorkload implements Workload<Transactions> {
    /** Performs the operation inside a transaction, and returns how it completes if that transaction commits. */
    abstract Completion perform(Transaction transaction, Invocation invocation) throws Exception;

    /** The row's value, or 0 if it was never written. */
    static long number(Transaction transaction, long row) throws Exception {
        return transaction.read(List.of(row)).getOrDefault(row, 0L);
    }

    /** Adds one to the row, and returns its new value. */
    static long increment(Transaction transaction, long row) throws Exception {
        long next = number(transaction, row) + 1;
        transaction.write(row, next);
        return next;
    }

    @Override
    public boolean runsOn(SystemUnderTest system) {
        return system instanceof Transactions.Offered;
    }

    @Override
    public boolean isGuaranteedBy(SystemUnderTest system, Options options) {
        return Transactions.areSerializable(system, options) && Workload.super.isGuaranteedBy(system, options);
    }

    @Override
    public Transactions open(SystemUnderTest system, Node node, Options options, Duration timeout) throws Exception {
        return ((Transactions.Offered) system).transactions(node, options, timeout);
    }

    @Override
    public void warmUp(Transactions transactions) throws Exception {
        transactions.transact(transaction -> number(transaction, 0));
    }

    @Override
    public Completion apply(Transactions transactions, Invocation invocation) throws Exception {
        if (!functions().contains(invocation.function())) {
            throw new IllegalArgumentException("no function " + invocation.function());
        }
        return transactions.transact(transaction -> perform(transaction, invocation));
    }
}
