package dev.faultline.harness.system.version;

import java.util.Locale;

/** One of the two versions of a stack. */
public enum StackVersion {
    OLD,
    NEW;

    /** Either {@code old} or {@code new}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
