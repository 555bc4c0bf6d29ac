package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.search.frame.SearchTimer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Polls a read that differs from what is expected, because its data may still be on the way. Each field is waited for in vain only once. */
final class LateReads {
    /** Enough for a cache or a queue. Whatever is still wrong afterwards gets the recovery time before it counts. */
    static final Duration BRIEF = Duration.ofSeconds(1);

    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    private final SearchTimer timer;
    private final Duration limit;
    private final Set<List<String>> lasting = new HashSet<>();
    private boolean hasRunOut;
    private boolean hasSeenLateReply;

    /** @param limit how long the first lasting difference is waited for; later ones have had that time too */
    LateReads(SearchTimer timer, Duration limit) {
        this.timer = timer;
        this.limit = limit;
    }

    /** Returns the first reply that has no new difference, or else the last. */
    JourneyReply settle(
            String request,
            JourneyReply first,
            Function<JourneyReply, List<Difference>> differences,
            Supplier<JourneyReply> again) {
        long began = timer.now();
        JourneyReply reply = first;
        for (Duration pause = PAUSE_MIN; ; pause = Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX))) {
            List<List<String>> fields = differences.apply(reply).stream()
                    .map(difference -> List.of(request, difference.field()))
                    .toList();
            if (lasting.containsAll(fields)) {
                hasSeenLateReply |= !reply.equals(first);
                return reply;
            } else if (timer.hasPassed(hasRunOut ? BRIEF : limit, began)) {
                hasRunOut = true;
                lasting.addAll(fields);
                return reply;
            }
            timer.pause(pause);
            reply = again.get();
        }
    }

    /** Whether any read has turned right. */
    boolean hasSeenLateReply() {
        return hasSeenLateReply;
    }
}
