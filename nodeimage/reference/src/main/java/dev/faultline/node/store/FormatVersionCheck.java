package dev.faultline.node.store;

import dev.faultline.node.CorruptStorageException;

/** Checks the format version of a file. */
final class FormatVersionCheck {
    private FormatVersionCheck() {}

    static void require(String file, int known, int found) {
        if (found != known) {
            throw new CorruptStorageException(
                    file + " at 0: its format has version " + found + ", only " + known + " is known");
        }
    }
}
