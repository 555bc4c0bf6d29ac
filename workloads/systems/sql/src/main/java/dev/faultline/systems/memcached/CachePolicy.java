package dev.faultline.systems.memcached;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.List;

/** The options that decide how clients use the caches. */
record CachePolicy(boolean leases, Duration fillDelay, long ttlSeconds, boolean rehashes) {
    /** Memcached interprets a TTL above thirty days as a Unix timestamp. */
    private static final long TTL_SECONDS_MAX = Duration.ofDays(30).toSeconds();

    private static final Option FILL = Option.oneOf(
            "fill",
            "how a client fills the cache after a miss; lease: only if the"
                    + " key was not invalidated in the meantime; set: always",
            "lease",
            "set");
    private static final Option FILL_DELAY = Option.number(
            "fill-delay-millis", "how long a client waits between reading the database and filling the cache", 100, 0);
    private static final Option TTL =
            Option.number("ttl-seconds", "the time after which a cached value expires; 0: never", 0, 0);
    private static final Option DEAD_SERVER = Option.oneOf(
            "dead-server",
            "what clients do with the keys of an unreachable cache server; bypass: read them from"
                    + " the database and do not write them; rehash: move them to the other servers",
            "bypass",
            "rehash");

    static final List<Option> OPTIONS = List.of(FILL, FILL_DELAY, TTL, DEAD_SERVER);

    CachePolicy {
        if (ttlSeconds > TTL_SECONDS_MAX) {
            throw new IllegalArgumentException(
                    TTL.name() + ": must be 0 to " + TTL_SECONDS_MAX + ", not " + ttlSeconds);
        }
    }

    static CachePolicy of(Options options) {
        return new CachePolicy(
                options.get(FILL.name()).equals("lease"),
                Duration.ofMillis(options.number(FILL_DELAY.name())),
                options.number(TTL.name()),
                options.get(DEAD_SERVER.name()).equals("rehash"));
    }
}
