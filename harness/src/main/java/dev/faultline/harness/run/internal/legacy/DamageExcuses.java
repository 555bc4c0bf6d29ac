package dev.faultline.harness.run.internal.legacy;

import java.util.Collection;
import java.util.regex.Pattern;

/** Up to release 0.7, words about damaged data in a log made a run INVALID, unless one of these verbs excused them. */
public final class DamageExcuses {
    /** The lines in which a store cuts off a torn write, and shows no sign of a crash. */
    public static final String TORN_WRITE =
            "(?i)^(?!.*(?:panic|fatal|emerg|assert|terminate|sig(?:segv|abrt|bus)| C \\| |not repair|cannot|failed to))"
                    + "(?=.*(?:corrupt|checksum|crc)).*\\b(?:truncat|discard|drop|skip|ignor|repair)";

    private static final Pattern GUESS = Pattern.compile(
            "(?i)\\b(?:probably|may|might|(?:can|could) (?:lead|cause|result)|risk of|avoid|prevent)\\b.{0,40}corrupt");
    private static final Pattern REPAIR = Pattern.compile(
            "(?i)\\b(?:(?:truncat|discard|repair)(?:ing|ed)|rebuil(?:ding|t)|(?:attempt|start)ing .{0,20}repair)\\b");
    private static final Pattern REPAIR_IN_LINE = Pattern.compile("(?i)\\b(?:dropp|skipp|ignor|recover)(?:ing|ed)\\b");
    private static final Pattern NO_REPAIR = Pattern.compile(
            "(?i)(?:\\bnot|cannot|\\bbe|unable to|failed to|error|while) (?:repair|rebuil|recover|truncat)|(?:repair|rebuild|recovery) failed");

    private DamageExcuses() {}

    /** Whether the line only supposes damage, or warns of it. */
    public static boolean isGuess(String line) {
        return GUESS.matcher(line).find();
    }

    /** Whether the line or the next ones report that the damage was repaired. */
    public static boolean isRepaired(String line, Collection<String> next) {
        String context = line + "\n" + String.join("\n", next);
        boolean repairs =
                REPAIR.matcher(context).find() || REPAIR_IN_LINE.matcher(line).find();
        return repairs && !NO_REPAIR.matcher(context).find();
    }
}
