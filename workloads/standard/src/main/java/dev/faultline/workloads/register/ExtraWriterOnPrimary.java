package dev.faultline.workloads.register;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.generator.Threads;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Lets a node's reader write too while that node is the only one that accepts writes, as a primary with read-only replicas
 * is. The key would otherwise have a single writer, whose compare-and-sets always match.
 *
 * @param usual the operations of a key's clients: first those that write, then those that only read, in the same order of nodes
 * @param writing the operations that the second writer performs instead of its reads
 * @param thread the writer whose write succeeded last
 * @param streak how many of its writes have succeeded since one of another writer did
 */
record ExtraWriterOnPrimary(Generator usual, Generator writing, int writers, int thread, int streak)
        implements Generator {
    /** Two writers that both work produce such a streak by chance once in a million writes. */
    private static final int STREAK = 20;

    static Generator of(int writers, Generator writing, Generator reading) {
        return new ExtraWriterOnPrimary(Generators.reserve(writers, writing, reading), writing, writers, 0, 0);
    }

    @Override
    public Next next(Context context) {
        Next next = usual.next(context);
        if (streak >= STREAK && next instanceof Next.Ready read && read.thread() == thread + writers) {
            return writing.next(context.withFreeAmong(Threads.of(read.thread())))
                    .within(rest -> new ExtraWriterOnPrimary(read.rest(), rest, writers, thread, streak));
        }
        return next.within(rest -> new ExtraWriterOnPrimary(rest, writing, writers, thread, streak));
    }

    /** After an unknown outcome the reader only reads again, so that it keeps observing a node that is cut off. */
    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        Generator rest = usual.completed(context, invocation, completion);
        boolean sameNode = invocation.thread() == thread || (streak > 0 && invocation.thread() == thread + writers);
        if (sameNode && completion.outcome() == Completion.Outcome.INFO) {
            return new ExtraWriterOnPrimary(rest, writing, writers, thread, 0);
        }
        if (completion.outcome() != Completion.Outcome.OK
                || invocation.function().equals("read")) {
            return new ExtraWriterOnPrimary(rest, writing, writers, thread, streak);
        }
        return sameNode
                ? new ExtraWriterOnPrimary(rest, writing, writers, thread, streak + 1)
                : new ExtraWriterOnPrimary(rest, writing, writers, invocation.thread(), 1);
    }
}
