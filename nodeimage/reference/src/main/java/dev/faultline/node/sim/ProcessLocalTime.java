package dev.faultline.node.sim;

/**
 * A process's local time. A call into a program runs at one instant of the scheduler, but operations such as a sync
 * take time, so the call runs ahead of the scheduler. A crash in that interval cancels the call's later effects.
 */
final class ProcessLocalTime {
    private final Agenda agenda;
    private long spent;

    ProcessLocalTime(Agenda agenda) {
        this.agenda = agenda;
    }

    /** The scheduler's time. Effects dated later have not happened yet. */
    long settled() {
        return agenda.nanos();
    }

    /** The local time of the current call. */
    long nanos() {
        return agenda.nanos() + spent;
    }

    void spend(long nanos) {
        spent += nanos;
    }

    /** Whether the current call is ahead of the scheduler. */
    boolean ahead() {
        return spent > 0;
    }

    /** Resets the local time at the start or end of a call. */
    void reset() {
        spent = 0;
    }
}
