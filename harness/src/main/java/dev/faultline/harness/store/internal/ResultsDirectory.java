package dev.faultline.harness.store.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directory that holds all runs. */
public final class ResultsDirectory {
    private ResultsDirectory() {}

    /** Creates the directory, and makes git ignore it. One that exists is the user's, and stays as it is. */
    public static void create(Path results) throws IOException {
        if (!Files.isDirectory(results)) { // createDirectories rejects a symbolic link to a directory
            Files.writeString(Files.createDirectories(results).resolve(".gitignore"), "*\n");
        }
    }
}
