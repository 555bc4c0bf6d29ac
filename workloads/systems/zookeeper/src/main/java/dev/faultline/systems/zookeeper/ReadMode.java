package dev.faultline.systems.zookeeper;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** What a client does before each read. */
enum ReadMode {
    /** A write through the quorum in the same session, which makes reads linearizable, as ZooKeeper's documentation has it. */
    QUORUM,
    /** A sync. A deposed leader that has not noticed yet still answers both the sync and the read. */
    SYNC,
    /** Nothing. */
    PLAIN;

    static final Option OPTION = Option.oneOf(
            "reads",
            "what a client does before each read; quorum: a quorum write, which makes the"
                    + " read linearizable; sync: a sync, which a deposed leader also answers, so the"
                    + " read may be stale; plain: nothing, so the read may be stale",
            "quorum",
            "sync",
            "plain");

    static ReadMode of(Options options) {
        return valueOf(options.get(OPTION.name()).toUpperCase(Locale.ROOT));
    }

    /** Completes when the session may read. */
    CompletableFuture<Boolean> prepare(ZooKeeperSession session) {
        return switch (this) {
            case QUORUM -> session.catchUp();
            case SYNC -> session.sync();
            case PLAIN -> CompletableFuture.completedFuture(true);
        };
    }
}
