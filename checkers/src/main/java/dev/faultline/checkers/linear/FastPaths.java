package dev.faultline.checkers.linear;

import java.util.List;

/** All fast paths, in the order in which they are tried. */
final class FastPaths {
    static final List<FastPath> ALL = List.of(
            new RegisterFastPath(),
            new StringAppendFastPath(),
            new QueueFastPath(),
            new StackFastPath(),
            new PriorityQueueFastPath(),
            new SetFastPath(),
            new GrowOnlySetFastPath(),
            new CounterFastPath(),
            new OwnerLockFastPath());

    private FastPaths() {}
}
