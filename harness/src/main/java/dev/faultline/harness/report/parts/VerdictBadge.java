package dev.faultline.harness.report.parts;

import dev.faultline.harness.store.VerdictKind;
import java.util.Locale;

/** How a verdict looks: a glyph and a word, so that its colour is never the only sign. */
public enum VerdictBadge {
    VALID("✓", "good", 0),
    INVALID("✕", "bad", 1),
    UNKNOWN("?", "unsure", 2);

    private final String glyph;
    private final String cssClass;
    private final int exitCode;

    VerdictBadge(String glyph, String cssClass, int exitCode) {
        this.glyph = glyph;
        this.cssClass = cssClass;
        this.exitCode = exitCode;
    }

    /** Anything that is neither valid nor invalid is unknown. */
    public static VerdictBadge of(String verdict) {
        return switch (VerdictKind.of(verdict.toLowerCase(Locale.ROOT))) {
            case VALID -> VALID;
            case INVALID -> INVALID;
            default -> UNKNOWN;
        };
    }

    public String glyph() {
        return glyph;
    }

    public String cssClass() {
        return cssClass;
    }

    public int exitCode() {
        return exitCode;
    }

    public String text() {
        return glyph + " " + name();
    }
}
