package dev.faultline.workloads.files;

import dev.faultline.harness.client.Workload;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.time.Dice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Operations on the files that were created last. Each directory has a file {@code shared}, which clients race to create and which is
 * never renamed or deleted. The others are created once and keep their stem: {@code f17} becomes {@code f17.23}.
 *
 * @param recent paths as they were acknowledged, the oldest file first
 * @param count operations so far, which makes records and names unique
 */
record FileOperationGenerator(List<String> directories, boolean deletes, List<String> recent, long count)
        implements Generator {
    private static final int OPERATIONS_PER_DIRECTORY = 40;
    private static final int DIRECTORIES_MAX = 2_000;
    private static final int RECENT_MAX = 4;
    private static final String SHARED = "/shared";

    /**
     * The directories are fixed in advance, so that the final reads also cover one that has vanished. A run that needs
     * more wraps around to the first.
     */
    static List<String> directories(Workload.Shape shape) {
        double needed = shape.rate() * shape.timeLimit().toSeconds() / OPERATIONS_PER_DIRECTORY + 1;
        return IntStream.range(0, (int) Math.min(DIRECTORIES_MAX, needed))
                .mapToObj(i -> "d" + i)
                .toList();
    }

    @Override
    public Next next(Context context) {
        return Generators.repeat(turn -> draw(turn.dice()))
                .next(context.branch(count))
                .within(rest -> new FileOperationGenerator(directories, deletes, recent, count + 1), waiting -> this);
    }

    private Operation draw(Dice dice) {
        String directory = directories.get((int) (count / OPERATIONS_PER_DIRECTORY % directories.size()));
        int percent = dice.below(100);
        if (recent.isEmpty() || percent < 20) {
            return new Operation("create", directory + (percent % 2 == 0 ? SHARED : "/f" + count));
        }
        String path = dice.oneOf(recent);
        if (percent < 30 && !path.endsWith(SHARED)) {
            return new Operation("rename", List.of(path, path.split("\\.", 2)[0] + "." + count));
        }
        if (deletes && percent < 34 && !path.endsWith(SHARED)) {
            return new Operation("delete", path);
        }
        if (percent < 60) {
            return new Operation("append", List.of(path, count));
        }
        return percent < 85
                ? new Operation("read", Arrays.asList(path, null))
                : new Operation("list", Arrays.asList(path.split("/", 2)[0], null));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        if (completion.outcome() != Completion.Outcome.OK) {
            return this;
        }
        List<String> paths = new ArrayList<>(recent);
        if (invocation.function().equals("create") && invocation.value() instanceof String path) {
            paths.add(path);
        } else if (invocation.function().equals("rename") && invocation.value() instanceof List<?> pair) {
            Collections.replaceAll(paths, (String) pair.get(0), (String) pair.get(1));
        }
        return new FileOperationGenerator(
                directories,
                deletes,
                List.copyOf(paths.subList(Math.max(0, paths.size() - RECENT_MAX), paths.size())),
                count);
    }
}
