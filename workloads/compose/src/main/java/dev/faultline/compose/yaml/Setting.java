package dev.faultline.compose.yaml;

import dev.faultline.checkers.input.OptionValueParser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value in a YAML file, with its name and position. Each accessor rejects a value of the wrong type with a one-line
 * message that begins with the file, the line and the setting's full name.
 */
public final class Setting {
    private static final Pattern BYTES = Pattern.compile("(?i)(\\d+(?:\\.\\d+)?)\\s*([kmgt]?)i?b?");

    private final YamlNode piece;
    private final String name;
    private final String path;

    private Setting(YamlNode piece, String name, String path) {
        this.piece = piece;
        this.name = name;
        this.path = path;
    }

    static Setting top(YamlNode piece) {
        return new Setting(piece, "", "");
    }

    /** Its key, or its index in a list. */
    public String name() {
        return name;
    }

    public int line() {
        return piece.line();
    }

    /** The project of the file that contains this setting. */
    public Project project() {
        return piece.project();
    }

    /** Creates an exception whose message names this setting and its position. */
    public IllegalArgumentException wrong(String what) {
        return wrongBy(Problem.of(what));
    }

    /** Like {@link #wrong}, for a problem with further values. */
    public IllegalArgumentException wrongBy(Problem problem) {
        return new LocatedException(piece.file(), piece.line(), path, problem, null);
    }

    /**
     * Returns this file without the setting that caused the error. Returns empty unless that setting is nested in a
     * service, a volume or a similar entry.
     */
    public Optional<Setting> withoutCauseOf(IllegalArgumentException error) {
        return error instanceof LocatedException mistake ? without(mistake, 1).map(Setting::top) : Optional.empty();
    }

    /** @param depth the nesting level of this setting's children; 1 for the file's top-level keys */
    private Optional<YamlNode> without(LocatedException mistake, int depth) {
        List<Setting> parts = hasEntries() ? entries() : isList() ? items() : List.of();
        for (Setting part : parts) {
            boolean cause = part.path.equals(mistake.path()) && depth > 2;
            Optional<YamlNode> changed = cause || !mistake.path().startsWith(part.path)
                    ? Optional.empty()
                    : part.without(mistake, depth + 1);
            if (cause || changed.isPresent()) {
                Map<String, YamlNode> rest = new LinkedHashMap<>();
                parts.forEach(other -> rest.put(other.name, other.piece));
                changed.ifPresentOrElse(inner -> rest.put(part.name, inner), () -> rest.remove(part.name));
                return Optional.of(piece.holding(isList() ? List.copyOf(rest.values()) : rest));
            }
        }
        return Optional.empty();
    }

    /** Throws the error, unless the project collects what the user must change. */
    public void blocksRun(String what) {
        blocksRunBy(Problem.of(what));
    }

    /** Like {@link #blocksRun}, for a problem with further values. */
    public void blocksRunBy(Problem problem) {
        Consumer<String> toDo = project().toDo().orElseThrow(() -> wrongBy(problem));
        if (toDo instanceof ToDoList list) {
            list.add(path, problem);
        } else {
            toDo.accept(path + ": " + problem.text());
        }
    }

    public boolean isEmpty() {
        return piece.content() == null;
    }

    public boolean isText() {
        return piece.text() != null;
    }

    public boolean isList() {
        return piece.items() != null;
    }

    public boolean hasEntries() {
        return piece.entries() != null;
    }

    /** The string value. A number is returned as text too. */
    public String text() {
        String text = piece.text();
        if (text == null) {
            throw wrong("must be a string, not " + form());
        }
        return text;
    }

    /** The file or folder that it names. */
    public Path path() {
        return project().path(text());
    }

    /** The string value, which must be one of these. */
    public String oneOf(String... words) {
        String text = text();
        if (!List.of(words).contains(text)) {
            throw wrong("\"" + text + "\" is not allowed (" + String.join(", ", words) + ")");
        }
        return text;
    }

    public boolean yes() {
        return switch (text().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "y" -> true;
            case "false", "no", "off", "n" -> false;
            default -> throw wrong("must be true or false, not \"" + text() + "\"");
        };
    }

    public long number(long min, long max) {
        try {
            long number = Long.parseLong(text().strip());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        String range = max == Long.MAX_VALUE ? min + " or more" : min + " to " + max;
        throw wrong("must be a whole number, " + range + ", not \"" + text() + "\"");
    }

    public double decimal() {
        try {
            double number = Double.parseDouble(text());
            if (number >= 0 && number < Double.POSITIVE_INFINITY) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw wrong("must be a number such as 0.5, not \"" + text() + "\"");
    }

    /** Such as {@code 512m} or {@code 2gb}, in bytes. */
    public long bytes() {
        Matcher amount = BYTES.matcher(text().strip());
        if (!amount.matches()) {
            throw wrong("must be an amount of memory such as 512m or 2gb, not \"" + text() + "\"");
        }
        int power = " kmgt"
                .indexOf(amount.group(2).isEmpty() ? " " : amount.group(2).toLowerCase(Locale.ROOT));
        return Math.round(Double.parseDouble(amount.group(1)) * Math.pow(1024, power));
    }

    /** A duration with its unit, such as {@code 1m30s}, as Compose's own keys require for all but 0. */
    public Duration duration() {
        return text().equals("0") ? Duration.ZERO : duration(OptionValueParser.duration(text()));
    }

    /** A duration of {@code x-faultline}. As on the command line, a bare number is seconds. */
    public Duration durationOrSeconds() {
        return duration(OptionValueParser.durationOrSeconds(text()));
    }

    private Duration duration(OptionalDouble nanos) {
        return Duration.ofNanos(Math.round(nanos.orElseThrow(
                () -> wrong("must be a duration such as 10s or 1m30s, not \"" + text().strip() + "\""))));
    }

    /** The items of a list, in order. */
    public List<Setting> items() {
        List<YamlNode> items = piece.items();
        if (items == null) {
            throw wrong("must be a list, not " + form());
        }
        List<Setting> settings = new ArrayList<>();
        for (YamlNode item : items) {
            settings.add(new Setting(item, Integer.toString(settings.size()), path + "[" + settings.size() + "]"));
        }
        return settings;
    }

    /** The items of a list, or else this single value. */
    public List<Setting> each() {
        return isEmpty() ? List.of() : isList() ? items() : List.of(this);
    }

    /** The strings of a list, or else this single string. */
    public List<String> texts() {
        return each().stream().map(Setting::text).toList();
    }

    /** The entries of a mapping, in order. */
    public List<Setting> entries() {
        Map<String, YamlNode> entries = piece.entries();
        if (entries == null) {
            throw wrong("must be a mapping, not " + form());
        }
        return entries.entrySet().stream()
                .map(entry -> new Setting(entry.getValue(), entry.getKey(), below(entry.getKey())))
                .toList();
    }

    /** The entry with this key; empty if it is missing or null. */
    public Optional<Setting> get(String wanted) {
        Map<String, YamlNode> entries = piece.entries();
        if (entries == null) {
            throw wrong("must be a mapping, not " + form());
        }
        @Nullable YamlNode found = entries.get(wanted);
        return found == null || found.content() == null
                ? Optional.empty()
                : Optional.of(new Setting(found, wanted, below(wanted)));
    }

    public <T> Optional<T> get(String wanted, Function<Setting, T> form) {
        return get(wanted).map(form);
    }

    /** The entry with this key, which is required. */
    public Setting need(String wanted) {
        return get(wanted).orElseThrow(() -> wrong(wanted + " is missing"));
    }

    /** Rejects all other keys, except extensions that begin with {@code x-}. */
    public void allow(Collection<String> names) {
        for (Setting entry : entries()) {
            if (!names.contains(entry.name) && !entry.name.startsWith("x-")) {
                throw entry.wrong(OptionValueParser.unknown(entry.path, "setting", entry.name, names)
                        .problem());
            }
        }
    }

    /** Rejects these settings, which Compose knows, with a reason or a piece of advice. */
    public void refuse(List<String> names, String advice) {
        for (Setting entry : entries()) {
            if (names.contains(entry.name) && !entry.isEmpty()) {
                throw entry.wrong("is not supported: " + advice);
            }
        }
    }

    /** This service, overridden by a later definition. */
    public Setting withService(Setting later) {
        return new Setting(Merge.services(piece, later.piece), later.name, later.path);
    }

    /** This file, overridden by a later one. */
    public Setting withFile(Setting later) {
        return new Setting(Merge.files(piece, later.piece), name, path);
    }

    /** This included file together with the next one. */
    public Setting withInclude(Setting later) {
        return new Setting(Merge.includes(piece, later.piece), name, path);
    }

    /** This mapping with a text under that name, unless it has a value there. */
    public Setting withDefault(String key, String text) {
        if (get(key).isPresent()) {
            return this;
        }
        Map<String, YamlNode> entries = new LinkedHashMap<>(Objects.requireNonNull(piece.entries()));
        entries.put(key, piece.holding(text));
        return new Setting(piece.holding(entries), name, path);
    }

    /** A copy of this mapping with the function applied to each entry. */
    public Setting changed(UnaryOperator<Setting> change) {
        Map<String, YamlNode> entries = new LinkedHashMap<>();
        entries().forEach(entry -> entries.put(entry.name, change.apply(entry).piece));
        return new Setting(piece.holding(entries), name, path);
    }

    /** A copy with the variables of all its texts filled in. */
    public Setting filled(Variables variables) {
        if (hasEntries()) {
            return changed(entry -> entry.filled(variables));
        }
        if (isList()) {
            return new Setting(
                    piece.holding(items().stream()
                            .map(item -> item.filled(variables).piece)
                            .toList()),
                    name,
                    path);
        }
        try {
            return isEmpty() ? this : new Setting(piece.holding(variables.apply(text())), name, path);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a document whose only entry is this value under the given key. */
    public Setting under(String key) {
        return top(piece.holding(new LinkedHashMap<>(Map.of(key, piece))));
    }

    /** Without the setting of that name. */
    public Setting without(String unwanted) {
        Map<String, YamlNode> rest = new LinkedHashMap<>(Objects.requireNonNull(piece.entries()));
        rest.remove(unwanted);
        return new Setting(piece.holding(rest), name, path);
    }

    /** The value as plain lists, maps and strings. */
    public @Nullable Object plain() {
        return plain(piece);
    }

    static @Nullable Object plain(YamlNode piece) {
        List<YamlNode> items = piece.items();
        Map<String, YamlNode> entries = piece.entries();
        if (items != null) {
            return items.stream().map(Setting::plain).toList();
        }
        if (entries != null) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            entries.forEach((name, entry) -> map.put(name, plain(entry)));
            return map;
        }
        return piece.content();
    }

    private String below(String entry) {
        return path.isEmpty() ? entry : path + "." + entry;
    }

    private String form() {
        return isEmpty() ? "nothing" : isList() ? "a list" : hasEntries() ? "a mapping" : "a string";
    }
}
