package dev.faultline.node.store;

import dev.faultline.node.Storage;
import dev.faultline.node.StorageException;

/**
 * Replaces a file atomically, so that a crash leaves either the old or the new content. It writes and syncs a temporary
 * file, renames it, and syncs the directory. Without the last step, a file seen after a process restart could revert
 * after a power failure.
 */
final class AtomicFile {
    private static final String TEMPORARY = ".tmp";

    private AtomicFile() {}

    /**
     * Replaces the file's content.
     *
     * @throws StorageException on failure; it reports a full disk only if the file is unchanged
     */
    static void write(Storage storage, String name, byte[] content) {
        String temporary = name + TEMPORARY;
        if (storage.size(temporary) >= 0) {
            storage.delete(temporary);
        }
        try {
            storage.append(temporary, content);
        } catch (StorageException e) {
            if (e.full() && storage.size(temporary) >= 0) {
                storage.delete(temporary);
            }
            throw e;
        }
        StorageFailureClassifier.asFailed(() -> {
            storage.sync(temporary);
            storage.rename(temporary, name);
            storage.syncDirectory();
        });
    }

    /** Deletes the temporary files of interrupted writes. */
    static void clean(Storage storage) {
        for (String file : storage.list()) {
            if (file.endsWith(TEMPORARY)) {
                storage.delete(file);
            }
        }
    }
}
