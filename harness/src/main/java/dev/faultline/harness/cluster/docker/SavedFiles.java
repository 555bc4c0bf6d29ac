package dev.faultline.harness.cluster.docker;

import dev.faultline.harness.support.Resources;
import java.util.List;
import java.util.function.Consumer;

/**
 * A copy of a directory, made by {@code saved-files.sh} where the directory is.
 *
 * @param shell runs a command there, and throws if it fails
 * @param store the directory for the copy
 */
record SavedFiles(Consumer<List<String>> shell, String directory, String store) {
    private static final String SCRIPT = Resources.text(SavedFiles.class, "saved-files.sh");

    void save() {
        run("save");
    }

    void restore() {
        run("restore");
    }

    private void run(String action) {
        shell.accept(List.of("bash", "-c", SCRIPT, "saved-files.sh", action, directory, store));
    }
}
