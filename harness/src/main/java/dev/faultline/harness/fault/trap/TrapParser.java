package dev.faultline.harness.fault.trap;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.harness.fault.Trigger;
import dev.faultline.harness.fault.Trigger.FileCall;
import dev.faultline.harness.fault.call.CallEffect;
import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.trap.TrapSpec.CallChain;
import dev.faultline.harness.fault.trap.TrapSpec.CallSearch;
import dev.faultline.harness.fault.trap.TrapSpec.EveryCatchUp;
import dev.faultline.harness.fault.trap.TrapSpec.EveryMigrationCall;
import dev.faultline.harness.fault.trap.TrapSpec.Everywhere;
import dev.faultline.harness.fault.trap.TrapSpec.MigrationTrap;
import dev.faultline.harness.fault.trap.TrapSpec.Plain;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.relay.CallMessage;
import dev.faultline.harness.store.upgrade.OldTrapNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The grammar of {@code --trap}. Each error is an {@link IllegalArgumentException} with one line that names the option and what is allowed.
 * Whether the system has the nodes, links and actions that a trap names is checked when the test is resolved.
 */
public final class TrapParser {
    private static final String OPTION = "--trap";
    private static final String NUMBER = "([1-9][0-9]{0,8})";

    private static final Pattern AT_CALLS =
            Pattern.compile("(?s)(\\S+\\s+)?(every-(call|write|pair|migration)s?|before|after)\\b.*");
    private static final Pattern CALL_SEARCH = Pattern.compile("(?:(\\S+) )?every-(call|write|pair)");
    private static final Pattern NAMED_CALL =
            Pattern.compile("(\\S+) (before|after) ([^/ ]+)/([^/ ]+) (\\S.*?)(?: (\\d+))?(?: = (\\w+))?");

    private static final Pattern MIGRATION_SEARCH = Pattern.compile("(?:(\\S+) )?" + EveryMigrationCall.WORD);

    private static final Pattern CATCH_UP_SEARCH = Pattern.compile("(?:(\\S+) )?" + EveryCatchUp.WORD);
    private static final Pattern NAMED_CATCH_UP = Pattern.compile("(\\S+)(?: (.+))? during (catch-up\\S*)");
    private static final Pattern LAG = Pattern.compile(Lag.PREFIX + "([1-9][0-9]{0,6})((?:\\+[^+]+)*)");
    private static final Pattern IN_MESSAGE = Pattern.compile("(middle|end) of message " + NUMBER);
    private static final Pattern AT_FILE = Pattern.compile("(" + String.join("|", FileCall.CALLS) + ") ("
            + FileCall.FILE + ")(?: " + NUMBER + ")?(?: after message " + NUMBER + ")?");

    private static final Pattern AFTER_FILE_CALL = Pattern.compile(
            "(" + FileCall.FILE + ")(?:\\s+" + NUMBER + ")?(?:(\\s+first-start)|\\s+during\\s+(\\S+))?");

    private TrapParser() {}

    public static TrapSpec parse(String text) {
        if (isAtCalls(text)) {
            return atCalls(OPTION, text);
        }
        String current = OldTrapNames.current(singleSpaced(text));
        Matcher search = CATCH_UP_SEARCH.matcher(current);
        if (search.matches()) {
            return new EveryCatchUp(Optional.ofNullable(search.group(1)).map(SecondFault::new));
        }
        Matcher named = NAMED_CATCH_UP.matcher(current);
        return named.matches() ? inCatchUp(named) : onNode(text);
    }

    /** Reads a trap that Faultline has printed, and whose form is therefore known. */
    public static <T extends TrapSpec> T parse(String text, Class<T> form) {
        return form.cast(parse(text));
    }

    /** Whether this text is about calls between tiers. It may still be malformed. */
    public static boolean isAtCalls(String text) {
        return AT_CALLS.matcher(text.strip()).matches();
    }

    /** Reads a search at calls, a chain of named calls or a trap in a migration, for an option with any name. */
    public static TrapSpec atCalls(String option, String text) {
        String plain = singleSpaced(text);
        Matcher search = CALL_SEARCH.matcher(plain);
        if (search.matches()) {
            return callSearch(option, search);
        }
        if (plain.endsWith(MigrationTrap.SUFFIX) || plain.matches("(\\S+ )?every-migration.*")) {
            return inMigration(option, plain);
        }
        List<CallTrap> chain = Stream.of(plain.split(CallTrap.THEN, -1))
                .map(part -> atNamedCall(option, part, plain))
                .toList();
        if (chain.size() > 2
                || (chain.size() == 2 && chain.stream().anyMatch(trap -> trap.effect() == CallEffect.RACE))) {
            throw new IllegalArgumentException(
                    option + ": 'then' joins two traps, each a reset, a close or a kill, not '" + plain + "'");
        }
        return new CallChain(chain);
    }

    private static TrapSpec inMigration(String option, String text) {
        Matcher search = MIGRATION_SEARCH.matcher(text);
        if (search.matches()) {
            return new EveryMigrationCall(
                    Optional.ofNullable(search.group(1)).map(word -> migrationEffect(option, word)));
        }
        String named = text.replaceFirst(MigrationTrap.SUFFIX + "$", "");
        if (named.contains(CallTrap.THEN) || !NAMED_CALL.matcher(named).matches()) {
            throw new IllegalArgumentException(option + ": must be '[kill|race] " + EveryMigrationCall.WORD
                    + "' or 'kill|race before|after CALLER/CALLEE CALL [N]" + MigrationTrap.SUFFIX + "', not '" + text
                    + "'");
        }
        return new MigrationTrap(new CallTrap(
                migrationEffect(option, named.split(" ", 2)[0]),
                atNamedCall(option, named, text).point()));
    }

    private static CallEffect migrationEffect(String option, String word) {
        return OptionValueParser.lookUp(
                option, "effect in a migration", word, Words.byName(EveryMigrationCall.EFFECTS, CallEffect::word));
    }

    private static CallSearch callSearch(String option, Matcher words) {
        Optional<CallEffect> effect = Optional.ofNullable(words.group(1)).map(word -> callEffect(option, word));
        CallSearch.Breadth breadth = CallSearch.Breadth.valueOf(words.group(2).toUpperCase(Locale.ROOT));
        if (breadth != CallSearch.Breadth.PAIR) {
            return new CallSearch(effect, breadth);
        } else if (effect.orElse(CallEffect.RACE) != CallEffect.RACE) {
            throw new IllegalArgumentException(
                    option + ": only races have pairs, so write 'race every-pair', not '" + words.group() + "'");
        }
        return CallSearch.EVERY_PAIR;
    }

    private static CallTrap atNamedCall(String option, String part, String whole) {
        Matcher words = NAMED_CALL.matcher(part);
        if (!words.matches()
                || (words.group(6) != null && !words.group(6).matches("[1-9]\\d{0,3}"))
                || (words.group(7) != null && words.group(2).equals("before"))) {
            throw new IllegalArgumentException(option
                    + ": must be '[FAULT] every-write', '[FAULT] every-call', 'race every-pair',"
                    + " 'FAULT before CALLER/CALLEE CALL [N]' or"
                    + " 'FAULT after CALLER/CALLEE CALL [N] [= RESULT]', such as 'kill after api/postgres COMMIT', not '"
                    + whole + "'");
        }
        return new CallTrap(
                callEffect(option, words.group(1)),
                new CallPoint(
                        words.group(2).equals("after"),
                        words.group(3),
                        words.group(4),
                        words.group(5),
                        words.group(7) == null || words.group(7).equals(CallMessage.OK) ? "" : words.group(7),
                        numberOr(1, words.group(6))));
    }

    private static CallEffect callEffect(String option, String word) {
        return OptionValueParser.lookUp(
                option, "effect at a call", word, Words.byName(List.of(CallEffect.values()), CallEffect::word));
    }

    private static CatchUpTrap inCatchUp(Matcher words) {
        SecondFault fault = new SecondFault(words.group(1));
        Optional<CatchUpPoint> point = Optional.ofNullable(words.group(2))
                .map(part -> catchUpPoint(part).orElseThrow(() -> wrongCatchUp(words.group())));
        if (point.isEmpty() != fault.equals(SecondFault.NONE)) {
            throw wrongCatchUp(words.group());
        }
        if (point.isPresent() && !fault.appliesTo(point.get())) {
            throw new IllegalArgumentException(
                    OPTION + ": " + fault.word() + " needs a file call that it applies to, such as a "
                            + (fault.diskEffect().orElseThrow().appliesTo("sync") ? "sync" : "write") + ", not '"
                            + point.get().text() + "'");
        }
        return new CatchUpTrap(fault, point, lag(words.group(3)));
    }

    private static Optional<CatchUpPoint> catchUpPoint(String text) {
        Matcher message = IN_MESSAGE.matcher(text);
        if (message.matches()) {
            return Optional.of(new CatchUpPoint.InMessage(
                    Integer.parseInt(message.group(2)), message.group(1).equals("middle")));
        }
        Matcher file = AT_FILE.matcher(text);
        return !file.matches()
                ? Optional.empty()
                : Optional.of(new CatchUpPoint.AtFile(
                        file.group(1), file.group(2), numberOr(1, file.group(3)), numberOr(0, file.group(4))));
    }

    private static Lag lag(String text) {
        Matcher words = LAG.matcher(text);
        if (!words.matches()) {
            throw new IllegalArgumentException(
                    OPTION + ": a lag must be catch-up-N, where N is 1 to 9999999, not '" + text + "'");
        }
        Map<String, Lag.Feature> known = Words.byName(List.of(Lag.Feature.values()), Lag.Feature::word);
        return new Lag(
                Integer.parseInt(words.group(1)),
                Stream.of(words.group(2).split("\\+", -1))
                        .skip(1)
                        .map(word -> OptionValueParser.lookUp(OPTION, "feature of a lag", word, known))
                        .collect(Collectors.toSet()));
    }

    private static IllegalArgumentException wrongCatchUp(String text) {
        return new IllegalArgumentException(OPTION + ": must be 'FAULT CALL FILE [N] [after message N] during LAG',"
                + " 'FAULT middle|end of message N during LAG' or 'none during LAG', not '" + text + "'");
    }

    /** Spaces count in the regular expression for a log line, so this reads the text as it was typed. */
    private static TrapSpec onNode(String text) {
        String[] words = text.strip().split("\\s+", 3);
        if (words.length < 2) {
            throw wrongOnNode(text);
        }
        String[] aimed = words[0].split("@", 2);
        TrapEffect effect = OptionValueParser.lookUp(OPTION, "fault", aimed[0], TrapEffect.byWord());
        Optional<String> node = Stream.of(aimed).skip(1).findFirst();
        String rest = words.length == 3 ? words[2] : "";
        if (words[1].equals(Everywhere.WORD) && node.isEmpty() && rest.isEmpty()) {
            return new Everywhere(effect);
        }
        if (words[1].equals("log") || words[1].equals("leader-change")) {
            boolean logs = words[1].equals("log");
            if (effect != TrapEffect.KILL || logs == rest.isEmpty() || (!logs && node.isPresent())) {
                throw wrongOnNode(text);
            }
            return new Plain(effect, logs ? new Trigger.LogLine(regex(rest), node) : new Trigger.LeaderChange(), text);
        }
        if (!FileCall.CALLS.contains(words[1])) {
            throw OptionValueParser.unknown(
                    OPTION,
                    "event",
                    words[1],
                    Stream.concat(FileCall.CALLS.stream(), Stream.of("log", "leader-change"))
                            .toList());
        }
        Matcher file = AFTER_FILE_CALL.matcher(rest);
        if (!file.matches()) {
            throw wrongOnNode(text);
        }
        FileCall call = new FileCall(words[1], file.group(1), numberOr(1, file.group(2)), node, file.group(3) != null);
        if (call.firstStart() && node.orElse("").matches("(.*:)?(leader|follower)")) {
            throw new IllegalArgumentException(
                    OPTION + ": there is no " + node.orElseThrow() + " in the first start; name a node or a service");
        }
        return file.group(4) == null ? new Plain(effect, call, text) : new ProvokedTrap(effect, call, file.group(4));
    }

    private static String regex(String text) {
        try {
            return Pattern.compile(text).pattern();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    OPTION + ": " + text + " is not a regular expression: " + e.getDescription(), e);
        }
    }

    private static IllegalArgumentException wrongOnNode(String text) {
        return new IllegalArgumentException(OPTION
                + ": must be FAULT[@NODE] CALL FILE [N] [first-start|during WHAT], such as 'kill first-write log.#',"
                + " or 'FAULT everywhere', or 'kill log REGEX', or 'kill leader-change', not '" + text + "'");
    }

    private static int numberOr(int byDefault, @Nullable String digits) {
        return digits == null ? byDefault : Integer.parseInt(digits);
    }

    private static String singleSpaced(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
