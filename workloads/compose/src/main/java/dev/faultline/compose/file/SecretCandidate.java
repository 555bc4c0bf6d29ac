package dev.faultline.compose.file;

import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.Variables;
import dev.faultline.harness.secret.Secret;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A text in a Compose file, with what is needed to tell whether it is a secret.
 *
 * @param path the keys that lead to it; for a word of a command, the last one is the option before it
 * @param written the text before its variables were filled in
 * @param before for an item of a list, the texts before it
 */
public record SecretCandidate(List<String> path, Setting setting, String written, String before) {
    private static final int BEFORE_MAX = 400;
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\{?([A-Za-z_]\\w*)");
    private static final List<String> LISTS_OF_PAIRS = List.of("environment", "args", "labels");

    /**
     * The file as plain lists and maps, with each text replaced.
     *
     * @param written the same file with its variables not filled in
     */
    public static @Nullable Object map(
            Setting top, Optional<Setting> written, Function<SecretCandidate, String> replacement) {
        return map(List.of(), "", top, written, replacement);
    }

    private static @Nullable Object map(
            List<String> path,
            String before,
            Setting setting,
            Optional<Setting> written,
            Function<SecretCandidate, String> replacement) {
        if (setting.hasEntries()) {
            Map<String, @Nullable Object> entries = new LinkedHashMap<>();
            for (Setting entry : setting.entries()) {
                Optional<Setting> twin = written.filter(Setting::hasEntries).flatMap(all -> all.get(entry.name()));
                entries.put(entry.name(), map(below(path, entry.name()), "", entry, twin, replacement));
            }
            return entries;
        }
        if (setting.isList()) {
            List<Setting> twins =
                    written.filter(Setting::isList).map(Setting::items).orElse(List.of());
            List<@Nullable Object> items = new ArrayList<>();
            String option = "";
            String words = "";
            for (Setting item : setting.items()) {
                boolean dashed = item.isText() && item.text().startsWith("-");
                Optional<Setting> twin = twins.stream().skip(items.size()).findFirst();
                items.add(map(below(path, dashed ? "" : option), words, item, twin, replacement));
                words += item.isText() ? " " + item.text() : "";
                words = words.substring(Math.max(0, words.length() - BEFORE_MAX));
                option = dashed && item.text().matches("[\\w.-]+") ? item.text().replaceFirst("^-+", "") : "";
            }
            return items;
        }
        if (setting.isEmpty()) {
            return null;
        }
        String literal = setting.text().replace("$", "$$");
        return replacement.apply(new SecretCandidate(
                path,
                setting,
                written.filter(Setting::isText).map(Setting::text).orElse(literal),
                before));
    }

    private static List<String> below(List<String> path, String name) {
        List<String> longer = new ArrayList<>(path);
        longer.add(name);
        return longer;
    }

    /** The names of the variables that it refers to. */
    public List<String> variables() {
        return REFERENCE
                .matcher(written)
                .results()
                .map(reference -> reference.group(1))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Substitutes other values for the text's variables. Returns the text unchanged if {@code written} does not produce
     * it with the real values.
     */
    String with(Function<String, @Nullable String> values) {
        try {
            boolean matches = new Variables(setting.project().variables()::get)
                    .apply(written)
                    .equals(setting.text());
            return matches ? new Variables(values).apply(written) : setting.text();
        } catch (IllegalArgumentException e) {
            return setting.text();
        }
    }

    /** The secrets in a text at this place. */
    List<Secret.Found> secretsIn(String text) {
        List<Secret.Found> found = new ArrayList<>(Secret.in(text));
        found.addAll(Secret.inWord(before, text));
        String name = path.get(path.size() - 1);
        boolean content = path.size() == 3 && path.get(0).equals("secrets") && name.equals("content");
        if (content || Secret.isName(name)) {
            found.add(new Secret.Found(Secret.of(content ? path.get(1) : name, text), 0));
        }
        boolean pair = name.isEmpty() && (text.startsWith("-") || LISTS_OF_PAIRS.contains(path.get(path.size() - 2)));
        String[] parts = text.split("=", 2);
        if (pair && parts.length == 2 && parts[0].matches("[\\w.-]+") && Secret.isName(parts[0])) {
            found.add(new Secret.Found(Secret.of(parts[0].replaceFirst("^-+", ""), parts[1]), parts[0].length() + 1));
        }
        if (path.get(0).equals(ComposeFile.SECTION)) {
            // Do not mask the HTTP client's placeholders, as in "Bearer {token}", or the selectors under capture.
            boolean captured = path.size() > 2 && path.get(path.size() - 2).equals("capture");
            found.removeIf(one -> captured || one.secret().value().matches("(?:[A-Za-z]+ |[\\w.-]+=)?\\{[a-z]+}"));
        }
        return found;
    }
}
