package dev.faultline.node.replicas;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;

/** A message of the replication protocol. */
sealed interface Message permits ReplicaMessage, EpochMessage {

    /** The message's type tag. */
    int kind();

    /** Writes the fields after the type tag. */
    void encode(ByteWriter to);

    static Message decode(ByteReader from) {
        int kind = from.u8();
        Message message = switch (kind) {
            case ReplicaMessage.Ask.KIND, ReplicaMessage.Put.KIND, ReplicaMessage.Reply.KIND ->
                ReplicaMessage.decode(kind, from);
            case EpochMessage.Greet.KIND,
                    EpochMessage.Follow.KIND,
                    EpochMessage.Prepare.KIND,
                    EpochMessage.Promise.KIND,
                    EpochMessage.Accept.KIND,
                    EpochMessage.Accepted.KIND,
                    EpochMessage.Fetch.KIND,
                    EpochMessage.Page.KIND -> EpochMessage.decode(kind, from);
            default -> throw new MalformedException("no message of kind " + kind);
        };
        from.end();
        return message;
    }
}
