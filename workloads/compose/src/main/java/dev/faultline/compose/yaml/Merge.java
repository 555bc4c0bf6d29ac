package dev.faultline.compose.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges services and files by the rules of the Compose specification. Mappings and lists are combined, and the later
 * value wins a conflict. Settings with a short and a long syntax are normalized first.
 */
final class Merge {
    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "healthcheck.test");

    /** {@code - NAME=value} is {@code NAME: value}. */
    private static final Set<String> PAIRS = Set.of(
            "environment",
            "labels",
            "sysctls",
            "annotations",
            "build.args",
            "build.labels",
            "build.additional_contexts",
            "deploy.labels");

    /** For these, a string is a list of one item. */
    private static final Set<String> LISTS =
            Set.of("dns", "dns_opt", "dns_search", "env_file", "label_file", "tmpfs", "extra_hosts");

    /** Items of these lists are identified by their target path in the container. */
    private static final Set<String> MOUNTED = Set.of("volumes", "devices", "configs", "secrets", "tmpfs");

    /** In Faultline's own section, a later setting replaces the earlier one as a whole. */
    private static final String OURS = "x-faultline";

    /** The keys of an HTTP client that declare no operation. */
    private static final Pattern OF_ALL_OPERATIONS = Pattern.compile("url|headers|ok|failed|login|x-.*");

    private Merge() {}

    static YamlNode files(YamlNode before, YamlNode after) {
        return joined(before, after, (name, first, second) -> switch (name) {
            case "services" -> joined(first, second, (service, one, other) -> services(one, other));
            case OURS -> joined(first, second, Merge::settings);
            default -> merged("-", first, second);
        });
    }

    /**
     * Merges two included files. Their declarations keep their order, but where both declare a name, the earlier file
     * wins.
     */
    static YamlNode includes(YamlNode earlier, YamlNode later) {
        return joined(
                earlier,
                later,
                (kind, first, second) -> joined(
                        first, second, (name, one, other) -> merged(kind.equals("services") ? "" : "-", other, one)));
    }

    static YamlNode services(YamlNode before, YamlNode after) {
        return merged("", before, after);
    }

    /** @param path the setting's path within its service */
    private static YamlNode merged(String path, YamlNode before, YamlNode after) {
        String parent = path.replaceFirst("\\.?[^.]*$", "");
        if (REPLACED.contains(path) || PAIRS.contains(parent) || parent.equals("ulimits")) {
            return after;
        }
        if (after.content() == null) {
            return before;
        }
        YamlNode first = formed(path, before);
        YamlNode second = formed(path, after);
        List<YamlNode> items = first.items();
        List<YamlNode> others = second.items();
        if (items != null && others != null) {
            return after.holding(distinct(path, items, others));
        }
        return first.entries() == null || second.entries() == null
                ? after
                : joined(
                        first,
                        second,
                        (name, one, other) -> merged(path.isEmpty() ? name : path + "." + name, one, other));
    }

    /** Merges the values of a key that both mappings have. */
    private interface ValueMerger {
        YamlNode of(String name, YamlNode before, YamlNode after);
    }

    /**
     * Checks and tests are merged by name, so that a file that adds one does not silently drop the others. A client without operations cannot
     * stand alone, so it changes the earlier one.
     */
    private static YamlNode settings(String name, YamlNode before, YamlNode after) {
        ValueMerger later = (key, one, other) -> other;
        Map<String, YamlNode> keys = after.entries();
        if (name.equals("client")
                && keys != null
                && keys.keySet().stream().allMatch(OF_ALL_OPERATIONS.asMatchPredicate())) {
            return joined(
                    before, after, (key, one, other) -> key.equals("headers") ? joined(one, other, later) : other);
        }
        return name.equals("checks") || name.equals("tests") ? joined(before, after, later) : after;
    }

    private static YamlNode joined(YamlNode before, YamlNode after, ValueMerger both) {
        Map<String, YamlNode> first = before.entries();
        Map<String, YamlNode> second = after.entries();
        if (first == null || second == null) {
            return after.content() == null ? before : after;
        }
        Map<String, YamlNode> all = new LinkedHashMap<>(first);
        second.forEach((name, piece) -> {
            YamlNode existing = all.get(name);
            if (piece.instead() && piece.content() == null) {
                all.remove(name);
            } else {
                all.put(name, existing == null || piece.instead() ? piece : both.of(name, existing, piece));
            }
        });
        return after.holding(all);
    }

    /** Normalizes a value to the syntax in which it is merged. */
    private static YamlNode formed(String path, YamlNode piece) {
        List<YamlNode> items = piece.items();
        Map<String, YamlNode> entries = piece.entries();
        if (items != null && (PAIRS.contains(path) || path.equals("networks") || path.equals("depends_on"))) {
            return piece.holding(byName(path, items));
        }
        if (entries != null && path.equals("extra_hosts")) {
            return piece.holding(entries.entrySet().stream()
                    .flatMap(host ->
                            each(host.getValue()).map(address -> address.holding(host.getKey() + "=" + address.text())))
                    .toList());
        }
        if (piece.text() != null && path.equals("build")) {
            return piece.holding(Map.of("context", piece));
        }
        return piece.text() != null && LISTS.contains(path) ? piece.holding(List.of(piece)) : piece;
    }

    private static Stream<YamlNode> each(YamlNode piece) {
        List<YamlNode> items = piece.items();
        return items == null ? Stream.of(piece) : items.stream();
    }

    private static Map<String, YamlNode> byName(String path, List<YamlNode> items) {
        Map<String, YamlNode> named = new LinkedHashMap<>();
        for (YamlNode item : items) {
            String text = String.valueOf(item.text());
            int equals = PAIRS.contains(path) ? text.indexOf('=') : -1;
            @Nullable
            Object value = path.equals("depends_on")
                    ? Map.of("condition", item.holding("service_started"), "required", item.holding("true"))
                    : equals < 0 ? null : text.substring(equals + 1);
            named.put(equals < 0 ? text : text.substring(0, equals), item.holding(value));
        }
        return named;
    }

    /** Concatenates two lists. If items are equal or have the same target, the later one wins. */
    private static List<YamlNode> distinct(String path, List<YamlNode> before, List<YamlNode> after) {
        Map<Object, YamlNode> all = new LinkedHashMap<>();
        Stream.concat(before.stream(), after.stream()).forEach(item -> all.put(identity(path, item), item));
        return new ArrayList<>(all.values());
    }

    private static Object identity(String path, YamlNode item) {
        if (MOUNTED.contains(path)) {
            return place(path, item);
        }
        String text = String.valueOf(Setting.plain(item));
        // In an included file, the same relative path names another file.
        return path.equals("env_file") || path.equals("label_file")
                ? List.of(item.project().folder(), text)
                : text;
    }

    private static String place(String path, YamlNode item) {
        Map<String, YamlNode> entries = item.entries();
        String text = item.text();
        String place;
        if (entries != null) {
            place = Stream.of("target", "dst", "source")
                    .flatMap(name -> Optional.ofNullable(entries.get(name)).stream())
                    .findFirst()
                    .map(found -> String.valueOf(found.text()))
                    .orElse("");
        } else {
            String[] parts = String.valueOf(text).split(":", 3);
            place = parts[parts.length == 1 || path.equals("tmpfs") ? 0 : 1];
        }
        return place.replaceFirst("^(/run/secrets)?/", "").replaceFirst("/+$", "");
    }
}
