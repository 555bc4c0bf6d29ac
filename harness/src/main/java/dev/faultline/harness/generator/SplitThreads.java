package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Divides the threads into groups, each with its own generator. Polling starts at a random group. */
record SplitThreads(List<Threads> groups, ConcurrentBranches branches, long count) implements Generator {

    /** Defers the division until the first poll, when the threads are known. */
    static Generator of(Function<Context, SplitThreads> division) {
        return context -> division.apply(context).next(context);
    }

    /** A copy of {@code generator} for each thread. */
    static Generator eachThread(Generator generator) {
        return of(context -> {
            List<Threads> groups = new ArrayList<>();
            List<Generator> copies = new ArrayList<>();
            for (int i = 0; i < context.all().size(); i++) {
                groups.add(Threads.of(context.all().nth(i)));
                copies.add(generator);
            }
            return new SplitThreads(List.copyOf(groups), new ConcurrentBranches(copies), 0);
        });
    }

    /**
     * Assigns the client threads to the roles in order.
     *
     * @param word the combinator's name, for the error message if there are too few threads
     */
    static Generator roles(String word, List<Role> roles) {
        int wanted =
                roles.stream().mapToInt(role -> Math.max(0, role.threads())).reduce(0, Math::addExact);
        return of(context -> {
            Threads all = context.onClients().all();
            if (wanted > all.size()) {
                throw new IllegalArgumentException(
                        word + " must be 0 to " + all.size() + " threads (all there are), not " + wanted);
            }
            List<Threads> groups = new ArrayList<>();
            int from = 0;
            for (Role role : roles) {
                int to = role.takesOthers() ? all.size() : from + role.threads();
                groups.add(all.slice(from, to));
                from = to;
            }
            ConcurrentBranches branches =
                    new ConcurrentBranches(roles.stream().map(Role::generator).toList());
            return new SplitThreads(List.copyOf(groups), branches, 0);
        });
    }

    @Override
    public Next next(Context context) {
        if (groups.isEmpty()) {
            return Next.DONE;
        }
        return branches.next(
                context.dice(count).below(groups.size()),
                group -> context.free().meets(groups.get(group)),
                group -> context(context, group),
                rest -> new SplitThreads(groups, rest, count + 1),
                waiting -> new SplitThreads(groups, waiting, count));
    }

    private Context context(Context context, int group) {
        return context.on(groups.get(group)).branch(group);
    }

    /** Notifies only the group that owns the thread. */
    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        for (int group = 0; group < groups.size(); group++) {
            if (groups.get(group).contains(invocation.thread())) {
                ConcurrentBranches updated = branches.completed(group, context(context, group), invocation, completion);
                return updated == branches ? this : new SplitThreads(groups, updated, count);
            }
        }
        return this;
    }
}
