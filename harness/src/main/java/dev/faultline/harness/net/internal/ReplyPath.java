package dev.faultline.harness.net.internal;

/** The data that a server sends back on the TCP connections of one caller. */
public interface ReplyPath {
    /** Discards the replies from now on, while the requests still pass. */
    void withhold();

    /** Resets the open connections, and lets the replies on later ones pass. */
    void reset();

    /** The totals since some earlier moment, so only their differences mean something. */
    Totals totals();

    /** The bytes of the system's replies and of the probe's. */
    record Totals(Bytes system, Bytes probe) {
        public Totals minus(Totals earlier) {
            return new Totals(system.minus(earlier.system), probe.minus(earlier.probe));
        }
    }

    /** How many bytes the server has sent, and how many of them were passed on to the caller. */
    record Bytes(long sent, long delivered) {
        Bytes minus(Bytes earlier) {
            return new Bytes(sent - earlier.sent, delivered - earlier.delivered);
        }

        public long withheld() {
            return Math.max(0, sent - delivered);
        }
    }
}
