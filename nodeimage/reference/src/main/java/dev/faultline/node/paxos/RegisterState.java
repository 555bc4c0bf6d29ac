package dev.faultline.node.paxos;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.Arrays;

/**
 * The state of a register: its value, and the last change by each node. Another proposer may complete a proposal that
 * missed its majority. When the original proposer retries, it finds its change here and does not apply it twice.
 *
 * <p>Only proposers use these marks. The more numerous acceptors pass them on in encoded form.
 *
 * @param value the value, or no bytes if there is none
 * @param marks each node's number and {@link Mark}, most recent first
 */
record RegisterState(byte[] value, byte[] marks) {
    static final byte[] NO_VALUE = {};
    static final RegisterState NOTHING = new RegisterState(NO_VALUE, new byte[0]);

    /**
     * A node's last change.
     *
     * @param number the change's ID, which increases within a process
     * @param before the previous value
     */
    record Mark(long number, byte[] before) {
        static final Mark NONE = new Mark(0, NO_VALUE);
    }

    Mark mark(int node) {
        ByteReader from = new ByteReader(marks);
        while (from.remaining() > 0) {
            int changer = from.natural();
            long number = from.varint();
            if (changer == node) {
                return new Mark(number, from.bytes());
            }
            from.skipBytes();
        }
        return Mark.NONE;
    }

    /** Returns the state after a node's change. */
    RegisterState with(byte[] next, int node, long number) {
        if (Arrays.equals(value, next)) {
            return this;
        }
        ByteWriter changed = new ByteWriter(marks.length + value.length + 32)
                .varint(node)
                .varint(number)
                .bytes(value);
        ByteReader from = new ByteReader(marks);
        while (from.remaining() > 0) {
            int changer = from.natural();
            long last = from.varint();
            byte[] before = from.bytes();
            if (changer != node) {
                changed.varint(changer).varint(last).bytes(before);
            }
        }
        return new RegisterState(next, changed.toBytes());
    }

    void encode(ByteWriter to) {
        to.bytes(value).bytes(marks);
    }

    static RegisterState decode(ByteReader from) {
        RegisterState held = new RegisterState(from.bytes(), from.bytes());
        ByteReader marks = new ByteReader(held.marks);
        while (marks.remaining() > 0) {
            marks.natural();
            marks.varint();
            marks.skipBytes();
        }
        return held;
    }
}
