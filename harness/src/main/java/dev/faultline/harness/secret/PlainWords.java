package dev.faultline.harness.secret;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides what stays readable in a value that is private by its origin: numbers, plain words, and what the test has made public.
 * All else is private, whatever it means, so this class knows no format of any credential.
 *
 * <p>A <i>run</i> is a sequence of letters and digits. It is <i>odd</i> if it is neither a number, nor a word, nor public. A word of the
 * text is private if its odd runs have {@link Secret#LENGTH_MIN} characters in all, or if it is an address outside the stack.
 */
public final class PlainWords {
    /** The rules for a value of which nothing else is known. */
    public static final PlainWords ANY = new PlainWords(List.of());

    /** The names of options, such as {@code -XX:+UseG1GC}, are odder than values. */
    private static final int ODD_IN_OPTION_MIN = 8;

    /** The longest run that counts as odd only because it stands between a password's symbols. */
    private static final int BETWEEN_SYMBOLS_MAX = 4;

    private static final Pattern WORD = Pattern.compile("[^\\s\"'`]+");
    private static final Pattern RUN = Pattern.compile("\\p{Alnum}+");
    private static final Pattern WITH_SYMBOLS = Pattern.compile("(?s)(?=.*\\d)(?=.*\\p{Alpha}).*[!#%^*~].*");

    /** Letters of both cases among a password's symbols, without the punctuation of paths and names. A name may precede them. */
    private static final Pattern MIXED_WITH_SYMBOLS =
            Pattern.compile("(?:[\\w.-]++=)?+(?=.*[a-z])(?=.*[A-Z])(?=.*\\p{Punct})([\\p{Alnum}!#$%&*@^~]{8,}+)");

    /** A URL or an email address. The host is the first or the second group. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?<!\\p{Alnum})\\p{Alpha}\\p{Alnum}*+://(?:[^/@]*+@)?+([\\w.-]*+)[^<>]*"
                    + "|(?<![\\w.+:/-])[\\w.+-]++@([\\w-]++\\.[\\w.-]*\\p{Alpha}{2})(?![\\w:.-])");

    private static final Pattern LOCAL_HOST =
            Pattern.compile("[^.]*|[\\d.]+|.*\\.(?:localhost|local|svc|docker\\.internal)\\.?");

    /** These separate the parts of a list, a script or a setting. */
    private static final String SEPARATORS = ";,()<>{}[]|&?=";

    private final Set<String> publicWords = new HashSet<>();
    private final Set<String> publicRuns = new HashSet<>();

    /** @param publicTexts the names of the stack's images, hosts and files, and what the test declares */
    public PlainWords(Collection<String> publicTexts) {
        for (String text : publicTexts) {
            RUN.matcher(text).results().forEach(run -> publicRuns.add(run.group()));
            WORD.matcher(text).results().map(MatchResult::group).forEach(word -> {
                publicWords.add(word);
                ADDRESS.matcher(word).results().forEach(address -> publicWords.add(withoutPunctuation(address)));
            });
        }
    }

    /** Whether all of the text stays readable. */
    public boolean isPlain(String text) {
        return privateIn(text).isEmpty();
    }

    /**
     * The private parts of a setting's value, with longer ones before their own parts. A value that is mostly odd is private as a whole,
     * because its spaces and punctuation may belong to one password.
     */
    public Set<String> privateIn(String value) {
        Set<String> parts = new LinkedHashSet<>();
        String whole = value.strip();
        if (whole.indexOf('\n') < 0 && !whole.contains("://") && isMostlyOdd(whole)) {
            parts.add(whole);
        }
        parts.addAll(privateInText(value));
        return parts;
    }

    /** The private parts of a command or of a line of a file, word by word. */
    public Set<String> privateInText(String text) {
        Set<String> parts = new LinkedHashSet<>();
        for (Matcher words = WORD.matcher(text); words.find(); ) {
            String word = words.group();
            if (word.length() >= Secret.LENGTH_MIN) {
                addPartsOf(word, parts);
            }
        }
        return parts;
    }

    private void addPartsOf(String word, Set<String> parts) {
        ADDRESS.matcher(word)
                .results()
                .filter(this::isOutside)
                .map(PlainWords::withoutPunctuation)
                .filter(address -> !publicWords.contains(address))
                .forEach(parts::add);
        List<MatchResult> odd = oddRuns(word);
        if (lengthOf(odd) < (word.matches("--?\\p{Alpha}+[:=-].*") ? ODD_IN_OPTION_MIN : Secret.LENGTH_MIN)) {
            return;
        }
        boolean isPath = word.contains("://") || word.startsWith("/") || word.startsWith("./");
        String separators = isPath ? SEPARATORS + "/:@" : SEPARATORS;
        int start = odd.get(0).start();
        while (start > 0 && separators.indexOf(word.charAt(start - 1)) < 0) {
            start--;
        }
        int end = odd.get(odd.size() - 1).end();
        while (end < word.length() && separators.indexOf(word.charAt(end)) < 0) {
            end++;
        }
        parts.add(word.substring(start, word.substring(end).matches("=+") ? word.length() : end));
        // A program may print a part alone, such as the path of a URL.
        odd.stream()
                .map(MatchResult::group)
                .filter(run -> run.length() >= Secret.LENGTH_MIN)
                .forEach(parts::add);
    }

    private boolean isOutside(MatchResult address) {
        String host = address.group(1) != null ? address.group(1) : address.group(2);
        return !LOCAL_HOST.matcher(host.toLowerCase(Locale.ROOT)).matches() && !publicWords.contains(host);
    }

    private static String withoutPunctuation(MatchResult address) {
        return address.group().replaceFirst("[;,.)\\]\\\\]+$", "");
    }

    private boolean isMostlyOdd(String text) {
        int odd = lengthOf(WORD.matcher(text)
                .results()
                .flatMap(word -> oddRuns(word.group()).stream())
                .toList());
        int all = lengthOf(RUN.matcher(text).results().toList());
        return odd >= Secret.LENGTH_MIN && 2 * odd > all && !text.matches("(?s)--?\\p{Alpha}+[:=-].*");
    }

    private List<MatchResult> oddRuns(String text) {
        boolean withSymbols =
                !text.contains("://") && WITH_SYMBOLS.matcher(text).matches();
        int scrambledFrom = startOfScrambled(text);
        List<MatchResult> odd = new ArrayList<>();
        for (Matcher runs = RUN.matcher(text); runs.find(); ) {
            String run = runs.group();
            boolean readable = (publicRuns.contains(run) || WordShape.isNumberOrWord(run))
                    && !(withSymbols && run.length() <= BETWEEN_SYMBOLS_MAX && !publicWords.contains(text));
            if (!readable || runs.start() >= scrambledFrom) {
                odd.add(runs.toMatchResult());
            }
        }
        return odd;
    }

    /**
     * Symbols cut a generated password into runs so short that each looks like a word, so those runs are judged together. Returns the
     * text's length if it is no such password.
     */
    private int startOfScrambled(String text) {
        Matcher mixed = MIXED_WITH_SYMBOLS.matcher(text);
        boolean isScrambled = mixed.matches()
                && !RUN.matcher(mixed.group(1)).results().allMatch(run -> publicRuns.contains(run.group()))
                && !WordShape.isNumberOrWord(mixed.group(1).replaceAll("\\p{Punct}", ""));
        return isScrambled ? mixed.start(1) : text.length();
    }

    /** A repeated run, as in {@code TLSv1.2,TLSv1.3}, counts once. */
    private static int lengthOf(List<MatchResult> runs) {
        return runs.stream()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining())
                .length();
    }
}
