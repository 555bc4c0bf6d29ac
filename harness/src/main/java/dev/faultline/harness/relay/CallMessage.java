package dev.faultline.harness.relay;

import java.util.List;

/**
 * A request or a reply that passes the relay.
 *
 * @param call the name of the call, without literals, such as {@code INSERT orders}
 * @param commands what it asks for, such as {@code INSERT}, {@code find} or {@code GET}; a batch has each of its commands once
 * @param variant distinguishes calls of the same name, such as two queries of one table; it is never stored
 * @param durability what the call may change
 * @param result empty for a request; for a reply {@link #OK}, {@link #EMPTY}, {@link #ERROR} or an HTTP status
 * @param bytes the size of a message that could not be decoded; otherwise 0
 * @param footprint what the call reads and writes; it is never stored
 * @param connection tells the relayed connections apart; it is never stored
 * @param permanent the names of the changes that the call makes permanent if it succeeds, such as those of the transaction that it
 *     commits; a lock and a rollback have none, and the relay lists them only {@linkplain TrappedCalls#inMigration in a migration}
 */
public record CallMessage(
        CallLink link,
        String call,
        List<String> commands,
        int variant,
        Durability durability,
        String result,
        int bytes,
        Footprint footprint,
        int connection,
        List<String> permanent) {
    public static final String OK = "ok";

    /** The call found or changed nothing, like most polls. */
    public static final String EMPTY = "empty";

    public static final String ERROR = "error";

    /** A message of a call that may touch anything. */
    public CallMessage(
            CallLink link,
            String call,
            List<String> commands,
            int variant,
            Durability durability,
            String result,
            int bytes) {
        this(
                link,
                call,
                commands,
                variant,
                durability,
                result,
                bytes,
                Footprint.unknown(durability),
                0,
                durability.isDurable() ? List.of(call) : List.of());
    }

    /** Whether it travels to the caller. A message that a broker pushes does too. */
    public boolean isReply() {
        return !result.isEmpty();
    }

    public CallMessage asDurable() {
        return new CallMessage(
                link,
                call,
                commands,
                variant,
                Durability.DURABLE,
                result,
                bytes,
                Footprint.UNKNOWN,
                connection,
                permanent);
    }

    public CallMessage withFootprint(Footprint other) {
        return new CallMessage(link, call, commands, variant, durability, result, bytes, other, connection, permanent);
    }

    @Override
    public String toString() {
        return link.caller() + " -> " + link.callee() + ": " + call + (isReply() ? " = " + result : "");
    }
}
