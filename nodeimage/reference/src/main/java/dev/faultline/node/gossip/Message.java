package dev.faultline.node.gossip;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A message of the gossip protocol. */
sealed interface Message {

    /** The message's type tag. */
    int kind();

    /** Writes the fields after the type tag. */
    void encode(ByteWriter to);

    /**
     * The sender's view of one node.
     *
     * @param standing null if the receiver is assumed to have it
     */
    record Entry(int id, @Nullable MemberStatus standing, Heartbeat pulse) {

        private static Entry decode(boolean standings, ByteReader from) {
            int id = from.natural();
            MemberStatus status = standings ? MemberStatus.decode(from) : null;
            boolean member = status == null || status.member();
            return new Entry(id, status, member ? Heartbeat.decode(from) : Heartbeat.NONE);
        }

        private void encode(ByteWriter to) {
            to.varint(id);
            if (standing != null) {
                standing.encode(to);
            }
            if (standing == null || standing.member()) {
                pulse.encode(to);
            }
        }
    }

    /**
     * The sender's view of the cluster.
     *
     * @param asks whether the receiver should reply with its own view
     * @param number the ID of a membership request, which the reply repeats, or 0 for ordinary gossip
     * @param version a hash of the sender's standings
     * @param standings whether the entries include standings
     */
    record News(boolean asks, long number, long version, boolean standings, List<Entry> entries) implements Message {
        static final int KIND = 1;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.bool(asks).varint(number).fixed64(version).bool(standings).varint(entries.size());
            entries.forEach(entry -> entry.encode(to));
        }

        static News decode(ByteReader from) {
            boolean isRequest = from.bool();
            long number = from.varint();
            long version = from.fixed64();
            boolean standings = from.bool();
            int count = from.count();
            List<Entry> entries = new ArrayList<>(count);
            for (int left = count; left > 0; left--) {
                entries.add(Entry.decode(standings, from));
            }
            return new News(isRequest, number, version, standings, entries);
        }

        @Override
        public String toString() {
            String known = entries.stream()
                    .filter(entry -> entry.standing == null || entry.standing.member())
                    .map(entry -> "n" + entry.id
                            + (entry.pulse.doubters().isEmpty() ? "" : " doubted by " + entry.pulse.doubters()))
                    .collect(Collectors.joining(", "));
            return (asks ? "asks for news" : "news") + (known.isEmpty() ? "" : ": " + known);
        }
    }

    /** A liveness probe on behalf of the node {@code asker}. */
    record Ping(long number, int asker) implements Message {
        static final int KIND = 2;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.varint(number).varint(asker);
        }

        @Override
        public String toString() {
            return "are you there?";
        }
    }

    /** Requests an indirect probe of {@code target}, like SWIM's ping-req. */
    record PingFor(long number, int target) implements Message {
        static final int KIND = 3;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.varint(number).varint(target);
        }

        @Override
        public String toString() {
            return "is n" + target + " there?";
        }
    }

    /** The reply to a ping, which is relayed to the node that requested the probe. */
    record Ack(long number, int asker, int target) implements Message {
        static final int KIND = 4;

        @Override
        public int kind() {
            return KIND;
        }

        @Override
        public void encode(ByteWriter to) {
            to.varint(number).varint(asker).varint(target);
        }

        @Override
        public String toString() {
            return "n" + target + " is there";
        }
    }

    default ByteWriter toBytes() {
        ByteWriter to = new ByteWriter().u8(kind());
        encode(to);
        return to;
    }

    static Message decode(ByteReader from) {
        int kind = from.u8();
        Message message = switch (kind) {
            case News.KIND -> News.decode(from);
            case Ping.KIND -> new Ping(from.varint(), from.natural());
            case PingFor.KIND -> new PingFor(from.varint(), from.natural());
            case Ack.KIND -> new Ack(from.varint(), from.natural(), from.natural());
            default -> throw new MalformedException("no message of kind " + kind);
        };
        from.end();
        return message;
    }
}
