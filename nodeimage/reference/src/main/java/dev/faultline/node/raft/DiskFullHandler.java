package dev.faultline.node.raft;

import dev.faultline.node.StorageException;

/**
 * Handles a full disk. The server keeps running, but treats whatever it cannot persist as never received and does not
 * acknowledge it, so no other server relies on it.
 */
final class DiskFullHandler {
    private final Server server;
    private boolean full;

    DiskFullHandler(Server server) {
        this.server = server;
    }

    /**
     * Runs a step that may need disk space, and that must have no lasting effect if the disk is full.
     *
     * @return false if the disk was full
     */
    boolean forThis(Runnable step) {
        try {
            step.run();
            return true;
        } catch (StorageException e) {
            if (!e.full()) {
                throw e;
            }
            lacks();
            return false;
        }
    }

    /** Records that the disk is full. This is logged only once until a write succeeds. */
    void lacks() {
        if (!full) {
            full = true;
            server.tell("no-room", "the disk is full; it keeps and promises nothing new", 0);
        }
    }

    /** Records a successful write. */
    void found() {
        if (full) {
            full = false;
            server.tell("room", "the disk has room again", 0);
        }
    }
}
