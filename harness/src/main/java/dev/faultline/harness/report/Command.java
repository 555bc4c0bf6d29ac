package dev.faultline.harness.report;

import dev.faultline.harness.internal.ShellQuoting;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Builds and displays commands that a reader can paste into a shell.
 *
 * <p><b>Internal.</b> This type is public only for use by other Faultline packages. Do not use it in new code.
 */
public final class Command {
    private static final Pattern OPTION = Pattern.compile(" (?:--option|-o)[ =][A-Za-z0-9_.,:=-]+(?= |$)");

    /** These patterns match the options that select faults, and the expected verdict. */
    private static final Pattern DRAWN = Pattern.compile(
            " --(?:faults|targets|fault-limit|fault-interval|fault-hold|overlap|schedule|trap|first-fault)[ =](?:'[^']*'|[^ ']+)(?= |$)| --final-restart(?= |$)");

    private static final Pattern EXPECTED = Pattern.compile(" --expect[ =][a-z]+(?= |$)");

    private static final Pattern RUN = Pattern.compile("(\\S*faultline|'[^']*faultline') run ");

    private Command() {}

    /** Returns the command that checks the stored run again. */
    public static String analyze(String path) {
        return "./faultline analyze " + quoted(path);
    }

    /** A command shown so that a line may break before an option, never within one. */
    public static void show(Html html, String command) {
        html.open("code");
        String[] parts = command.split(" (?=--)");
        for (int i = 0; i < parts.length; i++) {
            html.text(i == 0 ? "" : " ").leaf("span", parts[i]);
        }
        html.close();
    }

    /** The same test with every option of system and workload at its default, and no verdict expected; empty when none was set. */
    public static Optional<String> withoutOptions(String command) {
        String without = OPTION.matcher(command).replaceAll("");
        return without.equals(command) || without.contains("'")
                ? Optional.empty()
                : Optional.of(EXPECTED.matcher(without).replaceAll(""));
    }

    /**
     * Returns the same test with this schedule; empty if it is not a {@code faultline run} command or has no fault
     * options.
     */
    public static Optional<String> withSchedule(String command, String schedule) {
        String without = DRAWN.matcher(command).replaceAll("");
        return without.equals(command) || !RUN.matcher(command).lookingAt()
                ? Optional.empty()
                : Optional.of(without + " --schedule " + quoted(schedule));
    }

    /** Quotes one argument for a POSIX shell. */
    public static String quoted(String word) {
        return ShellQuoting.word(word);
    }
}
