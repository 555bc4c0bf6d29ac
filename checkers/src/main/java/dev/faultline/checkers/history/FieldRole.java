package dev.faultline.checkers.history;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of a record's field, with the names that recorders use for it. Matching ignores case and word separators.
 * A rare name applies only if the record has no usual name for the same part.
 */
enum FieldRole {
    PROCESS(
            "process processid proc client clientid thread threadid worker workerid session sessionid",
            "cid tid actor"),
    FUNCTION("f fn func function op operation optype operationtype method action command", "cmd opname opkind verb"),
    VALUE("value val", "v ops steps"),
    ARGUMENT("input arg argument request req", "in inputvalue inputval invalue argvalue writevalue writeval written"),

    /** All arguments of a call in a list. */
    ARGUMENTS("args arguments params", ""),
    RESULT(
            "output result retval returnvalue reply",
            "out res outputvalue outputval outvalue resultvalue responsevalue returnedvalue readvalue observed"
                    + " observedvalue got"),

    /** The expected value and the new value of a compare-and-set. */
    OLD("old oldvalue expected expect", "expectedvalue expectedval expectvalue oldval casold compare from"),
    NEW("new newvalue desired", "newval casnew to"),
    START(
            "start starttime startedat started startat begin begintime begunat begun call calltime calledat"
                    + " invoke invoketime invokedat invoked invocation invocationtime requestedat sentat",
            "inv"),
    END(
            "end endtime endedat ended endat finish finishtime finishedat finished complete completetime completedat"
                    + " completed completion completiontime returntime returnedat stop stoptime stoppedat receivedat"
                    + " respondedat",
            ""),

    /** The end time of a call, or its result if the record has another end time. */
    RETURN("return returned", ""),

    /** The result of a call, or its end time if the record has no other. */
    RESPONSE("ret response resp", ""),
    DURATION("duration latency elapsed took", ""),

    /** The outcome of a call, or its function. */
    TYPE("type kind event eventtype", ""),
    STATUS("status outcome state", "statuscode httpstatus"),

    /** A flag that is false unless the call is known to have succeeded. */
    OK("ok success succeeded successful", "acked acknowledged"),

    /** A flag that is true when the call may have taken effect or not. */
    UNKNOWN(
            "unknown indeterminate timeout timedout pending ambiguous uncertain incomplete maybe isunknown istimeout"
                    + " unknownoutcome outcomeunknown",
            ""),

    /** Flags that say whether a read found a value, in either direction. */
    FOUND("found exists present", "hit"),
    MISSING("notfound missing absent", ""),

    /** A flag that says whether a compare-and-set wrote. */
    SWAPPED("swapped applied casapplied casok cassuccess", ""),

    /** Flags that say whether a transaction took effect, in either direction. */
    COMMITTED("committed", ""),
    ABORTED("aborted rolledback", ""),
    ERROR("error err exception errormessage", "errmsg errormsg errorcode"),
    TIME("time timestamp ts", ""),
    KEY("key", "k"),
    NODE("node", ""),
    TTL("ttl expiry expires expiresat expiresin expireat expiration", ""),
    LEASE("lease leaseid", "");

    /** Suffixes of the names of time fields: units, each listed before its own suffixes, and then filler words. */
    private static final String[] ENDINGS =
            ("nanoseconds microseconds milliseconds seconds nanos micros millis nano micro"
                            + " milli secs sec ns us ms ts s timestamp time at unix epoch monotonic mono tick")
                    .split(" ", -1);

    /** Verbs that name a time only with such an ending, as in {@code ack_ns}. */
    private static final Map<String, FieldRole> TIMED = Map.of(
            "ret",
            END,
            "response",
            END,
            "resp",
            END,
            "reply",
            END,
            "done",
            END,
            "ack",
            END,
            "recv",
            END,
            "send",
            START,
            "sent",
            START,
            "request",
            START);

    private static final Map<String, FieldRole> BY_ALIAS = new HashMap<>();
    private static final Map<String, FieldRole> RARE = new HashMap<>();

    /** The limit on cached names, which is enough for any real history. */
    private static final int KNOWN_MAX = 4096;

    private static final Map<String, Name> KNOWN = new ConcurrentHashMap<>();

    static {
        for (FieldRole part : values()) {
            for (String name : part.aliases.split(" ", -1)) {
                BY_ALIAS.put(name, part);
            }
            for (String name : part.rare.split(" ", -1)) {
                RARE.put(name, part);
            }
        }
        RARE.remove("");
    }

    /** Space-separated names. */
    private final String aliases;

    private final String rare;

    FieldRole(String aliases, String rare) {
        this.aliases = aliases;
        this.rare = rare;
    }

    /**
     * The name of a field, and its meaning.
     *
     * @param part null if the name is not recognized
     * @param nanos the nanoseconds in the unit that the name states, or 0 if it states none
     */
    record Name(String text, @Nullable FieldRole part, long nanos, boolean isRare) {}

    /** The part that a key names; null for any other. */
    static @Nullable FieldRole of(@Nullable Object key) {
        return name(key).part;
    }

    /** Resolves a key. A key that a {@link Spelling} has already resolved is returned unchanged. */
    static Name name(@Nullable Object key) {
        if (key instanceof Name given) {
            return given;
        }
        String text = key instanceof Keyword keyword ? keyword.name() : String.valueOf(key);
        Name known = KNOWN.get(text);
        if (known == null) {
            known = find(text);
            if (KNOWN.size() < KNOWN_MAX) {
                KNOWN.put(text, known);
            }
        }
        return known;
    }

    /** Whether a field of this name holds the steps of a transaction, so that its record needs no function. */
    static boolean holdsSteps(String name) {
        return name.equalsIgnoreCase("ops") || name.equalsIgnoreCase("steps");
    }

    /** The letters and digits of a text, in lower case. */
    static String letters(String text) {
        StringBuilder letters = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (Character.isLetterOrDigit(text.charAt(i))) {
                letters.append(Character.toLowerCase(text.charAt(i)));
            }
        }
        return letters.toString();
    }

    private static Name find(String text) {
        String letters = letters(text);
        FieldRole part = BY_ALIAS.getOrDefault(letters, RARE.get(letters));
        Name name = part == null ? timed(text, letters, 0) : new Name(text, part, 0, RARE.containsKey(letters));
        for (String beginning : new String[] {"t", "ts", "time"}) { // t_start
            if (name.part == null && letters.startsWith(beginning)) {
                name = timed(text, letters.substring(beginning.length()) + "time", 0);
            }
        }
        return name;
    }

    /** The time that a name such as {@code return_unix_ns} stands for. */
    private static Name timed(String text, String letters, long nanos) {
        for (String ending : ENDINGS) {
            if (letters.length() > 40 || !letters.endsWith(ending)) {
                continue;
            }
            String stem = letters.substring(0, letters.length() - ending.length());
            long unit = nanos == 0 ? nanos(ending) : nanos;
            FieldRole part = BY_ALIAS.getOrDefault(stem, RARE.get(stem));
            // A bare s is a unit in start_s, and a plural in calls.
            if (ending.equals("s") && !text.matches(".*([^\\p{L}]s|S)")) {
                continue;
            }
            if (part == START || part == END || part == RETURN || part == DURATION || part == TIME || part == TTL) {
                return new Name(text, part == RETURN ? END : part, unit, false);
            }
            Name name = TIMED.containsKey(stem) ? new Name(text, TIMED.get(stem), unit, true) : timed(text, stem, unit);
            if (name.part != null) {
                return name;
            }
        }
        return new Name(text, null, 0, false);
    }

    /** The nanoseconds in a unit; 0 for another word. */
    static long nanos(String unit) {
        return switch (unit) {
            case "ns", "nano", "nanos", "nanoseconds" -> 1L;
            case "us", "micro", "micros", "microseconds" -> 1_000L;
            case "ms", "milli", "millis", "milliseconds" -> 1_000_000L;
            case "s", "sec", "secs", "seconds" -> 1_000_000_000L;
            default -> 0;
        };
    }
}
