package dev.faultline.harness.relay;

import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.secret.Secrets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a decoder knows about a request.
 *
 * @param text empty for a message that only sets up or tests a connection, and so is no call point
 * @param variant see {@link CallMessage#variant}
 * @param commands see {@link CallMessage#commands}
 * @param answersWork whether the message answers one that was not background traffic, and so is none either
 * @param decoded null unless the decoder knows what the call reads and writes
 * @param committed null unless the decoder knows which changes the call makes permanent
 */
record CallName(
        String text,
        int variant,
        List<String> commands,
        Durability durability,
        boolean answersWork,
        @Nullable Footprint decoded,
        @Nullable List<String> committed) {
    static final CallName NONE = new CallName("", 0, List.of(), Durability.READ).touching(Footprint.NONE);

    private static final int PARTS_MAX = 3;

    /** An email address is one token, despite its dots. */
    private static final Pattern TOKEN = Pattern.compile("[^/:{}]{0,64}(?:@|%40)[^/:{}]*|[^/:.{}]+");

    /** IDs and tokens have digits or many capitals. */
    private static final Pattern WORD = Pattern.compile("v\\d|(?=.{1,24}$)[A-Z]?[a-z_-]+(?:[A-Z][a-z]{2,}){0,3}");

    CallName(String text, int variant, List<String> commands, Durability durability) {
        this(text, variant, commands, durability, false, null, null);
    }

    static CallName of(String command) {
        return of(command, "");
    }

    /**
     * A durable call.
     *
     * @param object what the command acts on; may be empty
     */
    static CallName of(String command, String object) {
        String text = object.isEmpty() ? command : command + " " + object;
        return new CallName(text, text.hashCode(), List.of(command), Durability.DURABLE);
    }

    CallName with(Durability other) {
        return new CallName(text, variant, commands, other, answersWork, decoded, committed);
    }

    CallName touching(Footprint footprint) {
        return new CallName(text, variant, commands, durability, answersWork, footprint, committed);
    }

    Footprint footprint() {
        return decoded == null ? Footprint.unknown(durability) : decoded;
    }

    CallName makingPermanent(List<String> changes) {
        return new CallName(text, variant, commands, durability, answersWork, decoded, changes);
    }

    /** See {@link CallMessage#permanent}. */
    List<String> permanent() {
        if (committed != null) {
            return committed;
        }
        return durability.isDurable() ? List.of(text) : List.of();
    }

    CallName answeringWork(boolean work) {
        return new CallName(text, variant, commands, durability, work, decoded, committed);
    }

    /** The same call, as a known pure read if the condition holds. */
    CallName readIf(boolean pure) {
        return pure ? with(Durability.READ) : this;
    }

    /** The same name for a call that this detail sets apart, such as its topic. The detail is not kept. */
    CallName varying(Object detail) {
        return new CallName(
                text,
                31 * variant + detail.toString().hashCode(),
                commands,
                durability,
                answersWork,
                decoded,
                committed);
    }

    boolean isNone() {
        return text.isEmpty();
    }

    /** The name of a batch that has this call too. Repetitions do not change it, so the size of a batch does not matter. */
    CallName and(CallName next) {
        return namedWith(next).touching(footprint().and(next.footprint()));
    }

    private CallName namedWith(CallName next) {
        List<String> parts = List.of(text.split("\\+", -1));
        Durability both = durability.and(next.durability);
        if (next.isNone() || parts.contains(next.text)) {
            return with(both);
        }
        // Many drivers send BEGIN together with the first statement.
        if (isNone() || text.equals("BEGIN")) {
            return next.with(both);
        }
        return new CallName(
                parts.size() < PARTS_MAX ? text + "+" + next.text : text,
                31 * variant + next.variant,
                Stream.concat(commands.stream(), next.commands.stream())
                        .distinct()
                        .toList(),
                both);
    }

    /** A stored trap finds its call by name in another process, so the name has bare masks. */
    static String masked(String text) {
        return Placeholders.withoutNames(Secrets.mask(text));
    }

    /** A path or a key, with {@code *} in place of each part that is no plain word. */
    static String withoutIds(String path) {
        return TOKEN.matcher(masked(path))
                .replaceAll(part -> WORD.matcher(part.group()).matches() ? "$0" : "*");
    }
}
