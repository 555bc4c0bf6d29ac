package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.net.Links;
import dev.faultline.harness.option.Amounts;
import dev.faultline.harness.store.Located;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the typed fields of one object in a schedule file. Errors name the file, the line, the field and the allowed
 * values.
 */
public final class Fields {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private static final double NANOS_IN_MILLI = 1e6;

    /** In sides, the nodes that are on no other side; in a link, all nodes but those at its other end. */
    private static final String OTHERS = "others";

    private static final String ARROW = "<?->";

    private final Path file;
    private final String path;
    private final int line;
    private final List<String> nodes;
    private final Map<?, ?> fields;
    private final NodeRoles.Names roles;
    private final Function<String, List<String>> nodesOfRole;

    /**
     * @param path the object's path within the file; empty for the root
     */
    Fields(Path file, String path, Located object, List<String> nodes) {
        this(file, path, object, nodes, Topology.NONE);
    }

    Fields(Path file, String path, Located object, List<String> nodes, Topology topology) {
        this(file, path, object, nodes, new NodeRoles.Names(topology), role -> List.of());
    }

    private Fields(
            Path file,
            String path,
            Located object,
            List<String> nodes,
            NodeRoles.Names roles,
            Function<String, List<String>> nodesOfRole) {
        this.roles = roles;
        this.nodesOfRole = nodesOfRole;
        this.file = file;
        this.path = path;
        this.line = object.line();
        this.nodes = nodes;
        if (!(object.value() instanceof Map<?, ?> map)) {
            throw error(object.line(), path, "must be an object");
        }
        this.fields = map;
    }

    /** The same fields, in which these roles may stand for nodes. */
    Fields with(NodeRoles.Names allowedRoles, Function<String, List<String>> resolver) {
        return new Fields(file, path, new Located(line, fields), nodes, allowedRoles, resolver);
    }

    /** The services and groups of the system that the schedule is read for. */
    public Topology topology() {
        return roles.topology();
    }

    /** The strings in the lists of this object, with each link split into its ends. */
    List<String> words() {
        return fields.values().stream()
                .map(value -> ((Located) value).value())
                .filter(List.class::isInstance)
                .flatMap(Fields::words)
                .toList();
    }

    private static Stream<String> words(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().flatMap(item -> words(((Located) item).value()));
        }
        return value instanceof String text ? Stream.of(text.split(ARROW, -1)) : Stream.empty();
    }

    /** A string, a number or a list of such values, as the file has it. */
    Object value(String name) {
        return plain(field(name));
    }

    private static Object plain(Located located) {
        return located.value() instanceof List<?> list
                ? list.stream().map(item -> plain((Located) item)).toList()
                : Objects.requireNonNull(located.value());
    }

    void requireTrue(String name) {
        if (!Boolean.TRUE.equals(field(name).value())) {
            throw wrong(name, "must be true, not " + shown(field(name).value()));
        }
    }

    Fields object(String name) {
        return new Fields(file, within(name), field(name), nodes, topology());
    }

    /** Rejects every other field. */
    public void only(Collection<String> known) {
        fields.forEach((name, value) -> {
            if (!known.contains(String.valueOf(name))) {
                throw error(
                        ((Located) value).line(),
                        within(String.valueOf(name)),
                        "no such field (" + (known.isEmpty() ? "it has none" : String.join(", ", known)) + ")");
            }
        });
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    public String word(String name) {
        return text(field(name), within(name));
    }

    /** One of the allowed strings. */
    public String word(String name, String what, Collection<String> allowed) {
        if (!has(name)) {
            throw wrong(name, "is missing (" + String.join(", ", allowed) + ")");
        }
        String word = word(name);
        if (!allowed.contains(word)) {
            throw wrong(name, "no " + what + " \"" + word + "\" (" + String.join(", ", allowed) + ")");
        }
        return word;
    }

    public long whole(String name) {
        Object value = wholeIfItIs(field(name).value());
        if (value instanceof Long number) {
            return number;
        }
        throw wrong(name, "must be a whole number, not " + shown(value));
    }

    /** A whole number within bounds. */
    public long whole(String name, long min, long max) {
        long number = whole(name);
        if (number < min || number > max) {
            throw wrong(name, "must be a whole number, " + min + " to " + max + ", not " + number);
        }
        return number;
    }

    /** A number within bounds, which may have decimals. */
    public double decimal(String name, double min, double max) {
        Object value = field(name).value();
        if (value instanceof Number number && number.doubleValue() >= min && number.doubleValue() <= max) {
            return number.doubleValue();
        }
        throw wrong(
                name,
                "must be a number, " + Amounts.plain(min) + " to " + Amounts.plain(max) + ", not " + shown(value));
    }

    /** A time in whole milliseconds, of a day at most. */
    public Duration millis(String name, long min) {
        Object value = wholeIfItIs(field(name).value());
        if (value instanceof Long millis && millis >= min && millis <= DAY_MILLIS) {
            return Duration.ofMillis(millis);
        }
        throw wrong(
                name, "must be a whole number of milliseconds, " + min + " to " + DAY_MILLIS + ", not " + shown(value));
    }

    /** A duration of at most a day, written in milliseconds. Decimals are rounded to the nanosecond. */
    public Duration time(String name) {
        Object value = field(name).value();
        if (value instanceof Number millis && millis.doubleValue() >= 0 && millis.doubleValue() <= DAY_MILLIS) {
            return Duration.ofNanos(Math.round(millis.doubleValue() * NANOS_IN_MILLI));
        }
        throw wrong(name, "must be a number of milliseconds, 0 to " + DAY_MILLIS + ", not " + shown(value));
    }

    /** Names of nodes of this cluster, at least one. Beside sides, {@code others} means what it means in them. */
    public SortedSet<String> nodes(String name) {
        boolean hasOthers = has("sides") && words(field(name).value()).anyMatch(this::isOthers);
        SortedSet<String> named =
                new TreeSet<>(nodes(field(name), within(name), hasOthers ? notOnSides("sides") : null));
        if (named.isEmpty()) {
            throw wrong(name, "leave no node for \"" + OTHERS + "\"");
        }
        return named;
    }

    /** Groups of nodes, of which there must be at least {@code min}. */
    public List<List<String>> sides(String name, int min) {
        if (min == 0 && field(name).value() instanceof List<?> none && none.isEmpty()) {
            return List.of();
        }
        List<Located> items = items(field(name), within(name));
        if (items.size() < min) {
            throw wrong(name, "must be at least two lists of nodes");
        }
        List<List<String>> sides = sides(items, name, notOnSides(name));
        if (sides.contains(List.of())) {
            throw wrong(name, "leave no node for \"" + OTHERS + "\"");
        }
        List<String> all = sides.stream().flatMap(List::stream).toList();
        boolean literal = words(field(name).value()).allMatch(nodes::contains);
        if (!literal && Set.copyOf(all).size() < all.size()) {
            throw wrong(name, "have a node on two sides: " + sides);
        }
        return sides;
    }

    private List<List<String>> sides(List<Located> items, String name, List<String> others) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> nodes(items.get(i), within(name) + "[" + i + "]", others))
                .toList();
    }

    private List<String> notOnSides(String name) {
        return nodesBut(sides(items(field(name), within(name)), name, List.of()).stream()
                .flatMap(List::stream)
                .toList());
    }

    private List<String> nodesBut(List<String> named) {
        return nodes.stream().filter(node -> !named.contains(node)).toList();
    }

    /** Directed links between nodes of this cluster, at least one. */
    public SortedSet<Link> links(String name) {
        SortedSet<Link> links = new TreeSet<>();
        List<Located> items = items(field(name), within(name));
        for (int i = 0; i < items.size(); i++) {
            String where = within(name) + "[" + i + "]";
            String text = text(items.get(i), where);
            String[] ends = text.split(ARROW, -1);
            int at = items.get(i).line();
            if (ends.length != 2 || !isName(ends[0], true) || !isName(ends[1], true) || isLoop(ends)) {
                throw error(
                        at,
                        where,
                        "no link \"" + text + "\" (such as n1->n2, between two of " + String.join(", ", places())
                                + ")");
            }
            Stream.of(ends).forEach(end -> requireName(end, true, at, where));
            List<String> from = resolve(ends[0], List.of(), at, where);
            List<String> to = resolve(ends[1], nodesBut(from), at, where);
            Set<Link> named = Links.oneWay(isOthers(ends[0]) ? resolve(ends[0], nodesBut(to), at, where) : from, to);
            if (named.isEmpty()) {
                throw error(at, where, "\"" + text + "\" is not a link between two nodes");
            }
            links.addAll(named);
            if (text.contains("<->")) {
                named.forEach(link -> links.add(link.reversed()));
            }
        }
        return links;
    }

    /** The same name at both ends is allowed only for several nodes, and then means the links among them. */
    private boolean isLoop(String[] ends) {
        return ends[0].equals(ends[1]) && (isOthers(ends[0]) || fixed(ends[0]).size() < 2);
    }

    /** The objects of a list. */
    List<Fields> objects(String name) {
        if (!(field(name).value() instanceof List<?> list)) {
            throw wrong(name, "must be a list");
        }
        List<Fields> objects = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            objects.add(new Fields(file, within(name) + "[" + i + "]", (Located) list.get(i), nodes, topology()));
        }
        return objects;
    }

    /** The error for a field. */
    public IllegalArgumentException wrong(String name, String what) {
        return error(has(name) ? field(name).line() : line, within(name), what);
    }

    private Located field(String name) {
        if (!(fields.get(name) instanceof Located located)) {
            throw error(line, within(name), "is missing");
        }
        return located;
    }

    /** @param others what {@link #OTHERS} stands for; null where it is not allowed */
    private List<String> nodes(Located list, String where, @Nullable List<String> others) {
        List<String> named = new ArrayList<>();
        Set<String> seen = new TreeSet<>();
        List<Located> items = items(list, where);
        for (int i = 0; i < items.size(); i++) {
            String item = where + "[" + i + "]";
            String name = text(items.get(i), item);
            int at = items.get(i).line();
            requireName(name, others != null, at, item);
            if (roles.contains(name) && !seen.add(name)) {
                throw error(at, item, "\"" + name + "\" is listed twice, and stands for the same node both times");
            }
            named.addAll(resolve(name, Objects.requireNonNullElse(others, List.of()), at, item));
        }
        return named;
    }

    /** The name of a node or of a role, unresolved. */
    String nodeOrRole(String name) {
        requireName(word(name), false, field(name).line(), within(name));
        return word(name);
    }

    private boolean isName(String name, boolean allowOthers) {
        return isOthers(name)
                ? allowOthers
                : roles.contains(name) || !fixed(name).isEmpty();
    }

    private boolean isOthers(String name) {
        return name.equals(OTHERS)
                || roles.selection(name)
                        .filter(found -> found.part() == TargetSelection.Part.OTHERS)
                        .isPresent();
    }

    /** The nodes of a name that means the same throughout a run; empty for any other name. */
    private List<String> fixed(String name) {
        if (nodes.contains(name)) {
            return List.of(name);
        }
        return name.equals(NodeRoles.ALL) || name.equals(OTHERS)
                ? nodes
                : roles.selection(name)
                        .filter(found -> !found.part().needsLeader())
                        .map(TargetSelection::first)
                        .orElse(List.of());
    }

    /** The names of nodes, services, groups and zones, for a message. */
    private List<String> places() {
        return Stream.concat(nodes.stream(), TargetSelection.listed(topology()).stream())
                .toList();
    }

    private void requireName(String name, boolean allowOthers, int at, String where) {
        if (!isName(name, allowOthers)) {
            String allowed = Stream.of(places(), roles.listed(), allowOthers ? List.of(OTHERS) : List.<String>of())
                    .flatMap(List::stream)
                    .collect(Collectors.joining(", "));
            throw error(at, where, "no node \"" + name + "\" (" + allowed + ")");
        }
        if (roles.selection(name).filter(found -> found.lacksLeader(topology())).isPresent()) {
            throw error(at, where, TargetSelection.withoutLeader(name));
        }
    }

    private List<String> resolve(String name, List<String> others, int at, String where) {
        try {
            List<String> fixed = fixed(name);
            if (isOthers(name)) {
                return others.stream().filter(fixed::contains).toList();
            }
            return fixed.isEmpty() ? nodesOfRole.apply(name) : fixed;
        } catch (IllegalArgumentException e) {
            throw error(at, where, String.valueOf(e.getMessage()));
        }
    }

    private List<Located> items(Located list, String where) {
        if (!(list.value() instanceof List<?> items) || items.isEmpty()) {
            throw error(list.line(), where, "must be a non-empty list");
        }
        return items.stream().map(Located.class::cast).toList();
    }

    private String text(Located located, String where) {
        if (located.value() instanceof String text) {
            return text;
        }
        throw error(located.line(), where, "must be a string, not " + shown(located.value()));
    }

    /** Scripts that compute times write 2000 as 2000.0. From 2^53 on, such a number may have lost digits. */
    private static @Nullable Object wholeIfItIs(@Nullable Object value) {
        return value instanceof Double number && number == Math.rint(number) && Math.abs(number) < 0x1p53
                ? (Object) number.longValue()
                : value;
    }

    private static String shown(@Nullable Object value) {
        if (value instanceof String text) {
            return "the string \"" + text.replaceAll("\\R", " ") + "\"";
        }
        return value instanceof Map ? "an object" : value instanceof List ? "a list" : String.valueOf(value);
    }

    private String within(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private IllegalArgumentException error(int at, String where, String what) {
        return new IllegalArgumentException(
                file + (at == 0 ? "" : ":" + at) + ": " + (where.isEmpty() ? "" : where + ": ") + what);
    }
}
