package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.cql.Statement;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** The source of write timestamps. Of two writes to a cell, the higher timestamp wins, whichever arrives first. */
enum TimestampSource {
    /** All clients share one clock, whose timestamps are strictly increasing. */
    CLIENT {
        @Override
        long next() {
            return LAST.accumulateAndGet(
                    ChronoUnit.MICROS.between(Instant.EPOCH, CLOCK.wall()), (last, now) -> Math.max(last + 1, now));
        }
    },

    /** The coordinator uses its own clock, with millisecond resolution. */
    SERVER {
        @Override
        long next() {
            return Statement.NO_DEFAULT_TIMESTAMP;
        }
    };

    static final Option OPTION = Option.oneOf(
            "timestamps",
            "which clock timestamps ordinary writes; client: the client's"
                    + " (the drivers' default); server: the coordinator node's",
            "client",
            "server");

    private static final Clock CLOCK = Clock.system();
    private static final AtomicLong LAST = new AtomicLong();

    static TimestampSource of(Options options) {
        return valueOf(options.get(OPTION.name()).toUpperCase(Locale.ROOT));
    }

    /** The next write's timestamp in microseconds since the epoch, or the driver's constant for no timestamp. */
    abstract long next();
}
