package dev.faultline.node.store;

import dev.faultline.node.StorageException;

/** Classifies storage failures. Only an append that found the disk full can be undone, so all others are fatal. */
final class StorageFailureClassifier {
    private StorageFailureClassifier() {}

    /** Runs a step in which even a full disk is fatal, because any failed sync leaves the disk's state unknown. */
    static void asFailed(Runnable step) {
        try {
            step.run();
        } catch (StorageException e) {
            if (!e.full()) {
                throw e;
            }
            StorageException failed = new StorageException(String.valueOf(e.getMessage()), false);
            failed.initCause(e);
            throw failed;
        }
    }

    /** Runs an optional step, and ignores a full disk. */
    static void ifSpace(Runnable step) {
        try {
            step.run();
        } catch (StorageException e) {
            if (!e.full()) {
                throw e;
            }
        }
    }
}
