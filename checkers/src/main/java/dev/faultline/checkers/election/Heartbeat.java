package dev.faultline.checkers.election;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a candidate knows after a quorum has confirmed its session. A history records it as
 * {@code [candidate epoch [candidate ...] [news ...]]}.
 *
 * @param epoch the epoch in which the candidate leads, or null if it is not the leader
 * @param candidates all candidates with a live session
 * @param news the notifications since the candidate's last heartbeat
 */
public record Heartbeat(long candidate, @Nullable Long epoch, List<Long> candidates, List<News> news) {

    /**
     * A notification that a candidate received, recorded as {@code [kind subject ageMillis]}.
     *
     * @param ageMillis how long before the heartbeat's completion it arrived
     */
    public record News(String kind, long subject, long ageMillis) {
        /** The subject is a candidate whose session has ended. */
        public static final String GONE = "gone";

        /** The subject is the epoch in which this candidate leads. */
        public static final String ELECTED = "elected";

        /** The subject is an epoch whose leader has announced itself. */
        public static final String ANNOUNCED = "announced";
    }

    public Heartbeat {
        candidates = List.copyOf(candidates);
        news = List.copyOf(news);
    }

    /**
     * Parses a value from a history.
     *
     * @throws MalformedOperation if the value has the wrong shape
     */
    public static Heartbeat of(@Nullable Object value) {
        List<?> parts = ElectionValueParser.of(value, 4);
        List<News> news = ElectionValueParser.of(parts.get(3)).stream()
                .map(one -> ElectionValueParser.of(one, 3))
                .map(one -> new News(
                        String.valueOf(one.get(0)),
                        ElectionValueParser.number(one.get(1)),
                        ElectionValueParser.number(one.get(2))))
                .toList();
        Long epoch = parts.get(1) == null ? null : ElectionValueParser.number(parts.get(1));
        return new Heartbeat(
                ElectionValueParser.number(parts.get(0)), epoch, ElectionValueParser.numbers(parts.get(2)), news);
    }

    /** Returns the value to record in a history. */
    public List<@Nullable Object> value() {
        List<List<Object>> encoded = news.stream()
                .map(one -> List.<Object>of(one.kind(), one.subject(), one.ageMillis()))
                .toList();
        return Collections.unmodifiableList(Arrays.asList(candidate, epoch, candidates, encoded));
    }
}
