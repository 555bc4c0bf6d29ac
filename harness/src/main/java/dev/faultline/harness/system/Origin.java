package dev.faultline.harness.system;

import dev.faultline.harness.store.RecordedVariables;
import java.util.List;
import java.util.Map;

/**
 * The file that describes a system.
 *
 * @param word the system's name on the command line, which is the file's path relative to the project's root
 * @param text the file's content without secrets, which is stored with each run
 * @param variables the environment variables that the description depends on
 * @param monitoring the description's defaults for a test's monitoring
 * @param files the texts of further files that are stored with each run, by name
 * @param auxiliaries the services that run beside the nodes and get no faults, except for setup steps
 */
public record Origin(
        String word,
        String text,
        RecordedVariables variables,
        Monitoring monitoring,
        Map<String, String> files,
        List<String> auxiliaries) {
    public Origin {
        files = Map.copyOf(files);
        auxiliaries = List.copyOf(auxiliaries);
    }

    /** A description without further files or auxiliary services. */
    public Origin(String word, String text, RecordedVariables variables, Monitoring monitoring) {
        this(word, text, variables, monitoring, Map.of(), List.of());
    }

    /** A description without monitoring. */
    public Origin(String word, String text, RecordedVariables variables) {
        this(word, text, variables, Monitoring.NONE);
    }

    /** A description that depends on no variable. */
    public Origin(String word, String text) {
        this(word, text, RecordedVariables.NONE);
    }
}
