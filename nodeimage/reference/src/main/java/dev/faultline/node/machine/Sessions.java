package dev.faultline.node.machine;

import dev.faultline.node.protocol.Command;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.protocol.Response.Ok;
import dev.faultline.node.protocol.Response.Unknown;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Client sessions (dissertation, section 6.3). A duplicate command runs once and gets the original result. A session
 * ends when it is closed, has been idle too long, or is evicted. Expiry depends only on the state machine's time and
 * the session count, so all replicas end a session at the same command.
 */
final class Sessions {
    private final TreeMap<Long, Session> sessions = new TreeMap<>();
    private final TreeMap<String, Long> byToken = new TreeMap<>();
    private final Limits limits;
    private final boolean recording;

    /**
     * The limits at which sessions expire.
     *
     * @param idleNanos the idle timeout, in the state machine's time
     * @param sessions the maximum number of sessions; the least recently used is evicted first
     */
    record Limits(long idleNanos, int sessions) {
        static final Limits DEFAULT = new Limits(600_000_000_000L, 10_000);
    }

    Sessions(Limits limits, boolean recording) {
        this.limits = limits;
        this.recording = recording;
    }

    /** Returns the ID of this token's session. A new session's ID is the entry's index. */
    Response open(long index, String token, long timeNanos) {
        Long existing = byToken.get(token);
        if (existing != null) {
            session(existing).ifPresent(session -> session.use(timeNanos));
            return Ok.of(existing);
        }
        if (sessions.size() >= limits.sessions) {
            sessions.entrySet().stream()
                    .min(Comparator.comparingLong(
                            (Map.Entry<Long, Session> each) -> each.getValue().usedNanos()))
                    .ifPresent(longest -> close(longest.getKey()));
        }
        sessions.put(index, new Session(token, timeNanos));
        byToken.put(token, index);
        return Ok.of(index);
    }

    Response close(long number) {
        Session session = sessions.remove(number);
        if (session != null) {
            byToken.remove(session.token);
        }
        return Ok.NOTHING;
    }

    /** Runs a command unless it is a duplicate. */
    Response perform(Command command, long timeNanos, Supplier<Response> operation) {
        if (command.session() == 0 || !recording) {
            return operation.get();
        }
        Optional<Session> found = session(command.session());
        if (found.isEmpty()) {
            // It may have been performed while the session lasted.
            return new Unknown("there is no session " + command.session());
        }
        Session session = found.get();
        session.use(timeNanos);
        return session.recorded(command.sequence()).orElseGet(() -> {
            Response result = operation.get();
            session.record(command.sequence(), result);
            return result;
        });
    }

    /** Closes the sessions that have been idle too long. */
    void expire(long timeNanos) {
        sessions.entrySet().stream()
                .filter(each -> timeNanos - each.getValue().usedNanos() > limits.idleNanos)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::close);
    }

    int size() {
        return sessions.size();
    }

    private Optional<Session> session(long number) {
        return Optional.ofNullable(sessions.get(number));
    }

    void save(ByteWriter to) {
        to.varint(sessions.size());
        sessions.forEach((number, session) -> {
            to.varint(number);
            session.save(to);
        });
    }

    void load(ByteReader from) {
        sessions.clear();
        byToken.clear();
        for (int left = from.count(); left > 0; left--) {
            long number = from.varint();
            Session session = Session.load(from);
            sessions.put(number, session);
            byToken.put(session.token, number);
        }
    }
}
