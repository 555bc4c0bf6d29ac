package dev.faultline.workloads.files;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The final reads: one client per node reads each directory in turn. If a read fails or the results differ, the
 * directory moves to the end of the queue, so that it does not block the others.
 *
 * @param asked how many clients have begun to read the first remaining directory
 * @param answers their results so far
 */
record FinalDirectoryReads(List<String> left, int clients, int asked, List<Completion> answers) implements Generator {
    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Gives up after a minute, and a second more for each directory. */
    static Generator of(List<String> directories, int clients) {
        return new FinalDirectoryReads(directories, clients, 0, List.of())
                .delay(INTERVAL)
                .timeLimit(TIMEOUT.plusSeconds(directories.size()));
    }

    @Override
    public Next next(Context context) {
        if (left.isEmpty()) {
            return Next.DONE;
        }
        if (asked == clients || !context.free().contains(asked)) {
            return Next.awaitingCompletion(this);
        }
        Operation inspect = new Operation("inspect", Arrays.asList(left.get(0), null));
        return new Next.Ready(inspect, asked, new FinalDirectoryReads(left, clients, asked + 1, answers));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        if (!invocation.function().equals("inspect")) {
            return this;
        }
        List<Completion> all =
                Stream.concat(answers.stream(), Stream.of(completion)).toList();
        if (all.size() < clients) {
            return new FinalDirectoryReads(left, clients, asked, all);
        }
        List<String> rest = new ArrayList<>(left.subList(1, left.size()));
        if (completion.outcome() != Completion.Outcome.OK || !all.stream().allMatch(completion::equals)) {
            rest.add(left.get(0));
        }
        return new FinalDirectoryReads(List.copyOf(rest), clients, 0, List.of());
    }
}
