package dev.faultline.harness.store;

/** What one shape of a fault does, as far as the verdict depends on it. */
public enum FaultEffect {
    /** It ends the process without a shutdown, and so tests durability. */
    KILLS,
    /** It changes or drops synced data, so its targets may refuse to serve again. */
    DAMAGES_DATA,
    /** It keeps a part of an unsynced write, so its targets may report a repair. */
    TEARS_WRITES,
    /** It fails file calls, but changes no stored data. */
    FAILS_IO,
    /** It begins when the system makes a certain file call, which may be during a start. */
    AT_FILE_CALL,
    /** It hits only the connections of clients. */
    HITS_CLIENTS,
    /** It acts on the data directory of its targets, so the log lines that it excuses are excused only there. */
    ACTS_ON_DISK,
    /** It changes the clock of its targets, so the times that they report are wrong. */
    SHIFTS_CLOCK,
    /** It adds a replica to a service, or takes one away. */
    CHANGES_REPLICAS,
    /** What it has changed may stay after its end, as with an upgrade or an action that has no heal. */
    LEAVES_CHANGES
}
