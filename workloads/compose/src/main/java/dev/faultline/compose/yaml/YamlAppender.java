package dev.faultline.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Adds entries to a mapping in a YAML text. It only inserts characters, so the user's comments and layout stay. */
public final class YamlAppender {
    private static final int INDENT = 2;

    private final String text;

    /**
     * An entry to add. A mapping in braces gets it without its comments.
     *
     * @param heading the comment above it; may be empty
     * @param value a value in flow style, or empty if it has entries
     * @param remark the comment after the value; may be empty
     */
    public record Entry(String heading, String key, String value, String remark, List<Entry> entries) {
        public static Entry of(String key, String value) {
            return new Entry("", key, value, "", List.of());
        }

        public static Entry of(String key, List<Entry> entries) {
            return new Entry("", key, "", "", entries);
        }

        public Entry below(String comment) {
            return new Entry(comment, key, value, remark, entries);
        }

        public Entry followedBy(String comment) {
            return new Entry(heading, key, value, comment, entries);
        }

        /** Its lines in block style. */
        public String block() {
            return (heading.isEmpty() ? "" : comment(heading) + "\n")
                    + (key + ": " + value).strip()
                    + (remark.isEmpty() ? "" : "  " + comment(remark))
                    + "\n"
                    + blocks(entries).indent(INDENT);
        }

        private String flow() {
            return key + ": " + (entries.isEmpty() ? value : "{" + flows(entries) + "}");
        }

        private static String comment(String words) {
            return "# " + words.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
        }
    }

    private YamlAppender(String text) {
        this.text = text;
    }

    /**
     * Returns the text with these entries in the mapping at that path. Missing keys of the path are added too.
     *
     * @return empty if an insertion cannot do that, as in a mapping that is an alias or has one of the keys
     */
    public static Optional<String> append(String text, List<String> path, List<Entry> entries) {
        if (entries.isEmpty()) {
            return Optional.of(text);
        }
        Setting before = YamlFile.parse(text, "", same -> same);
        LoadSettings settings = LoadSettings.builder()
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .setSchema(Scalars.SCHEMA)
                .build();
        List<Node> documents = new ArrayList<>();
        new Compose(settings).composeAllFromString(text).forEach(documents::add);
        return documents.stream()
                .filter(MappingNode.class::isInstance)
                .reduce((earlier, later) -> later)
                .flatMap(top -> new YamlAppender(text).into((MappingNode) top, path, entries))
                .filter(changed -> addsOnly(before, changed, path, entries));
    }

    private static boolean addsOnly(Setting before, String changed, List<String> path, List<Entry> entries) {
        try {
            Setting added = YamlFile.parse(blocks(nested(path, entries)), "", same -> same);
            Object after = YamlFile.parse(changed, "", same -> same).plain();
            return after != null && after.equals(before.withFile(added).plain());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Optional<String> into(MappingNode mapping, List<String> path, List<Entry> entries) {
        NodeTuple next = path.isEmpty() ? null : find(mapping, path.get(0));
        if (next == null) {
            List<Entry> added = nested(path, entries);
            return Optional.of(
                    mapping.getFlowStyle() == FlowStyle.FLOW ? inFlow(mapping, added) : inBlock(mapping, added));
        }
        List<String> rest = path.subList(1, path.size());
        if (next.getValueNode() instanceof MappingNode inner) {
            return into(inner, rest, entries);
        }
        // A key without a value is an empty mapping.
        Mark key = start(next.getKeyNode());
        int endOfLine = text.indexOf('\n', offset(key));
        return Optional.of(withLines(
                endOfLine < 0 ? text.length() : endOfLine + 1, key.getColumn() + INDENT, nested(rest, entries)));
    }

    private static @Nullable NodeTuple find(MappingNode mapping, String key) {
        return mapping.getValue().stream()
                .filter(tuple -> tuple.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key))
                .findFirst()
                .orElse(null);
    }

    /** The entries come first, because a comment or a comma may follow the last one that is there. */
    private String inFlow(MappingNode mapping, List<Entry> entries) {
        int at = text.indexOf('{', offset(start(mapping))) + 1;
        return text.substring(0, at) + flows(entries) + (mapping.getValue().isEmpty() ? "" : ", ") + text.substring(at);
    }

    /** The parser ends a block where the next key begins. The blank lines and outer comments before that key belong to it. */
    private String inBlock(MappingNode mapping, List<Entry> entries) {
        int column = start(mapping.getValue().get(0).getKeyNode()).getColumn();
        String upToEnd = text.substring(0, offset(mapping.getEndMark().orElseThrow()));
        int at = upToEnd.length();
        String[] lines = upToEnd.split("(?<=\\n)");
        for (int i = lines.length - 1; i >= 0 && isOutside(lines[i], column); i--) {
            at -= lines[i].length();
        }
        return withLines(at, column, entries);
    }

    private static boolean isOutside(String line, int column) {
        int comment = line.indexOf('#');
        return line.isBlank() || (line.strip().startsWith("#") && comment < column);
    }

    private String withLines(int at, int column, List<Entry> entries) {
        String before = text.substring(0, at);
        String lines = (before.endsWith("\n") ? "" : "\n") + blocks(entries).indent(column);
        return before + (text.contains("\r\n") ? lines.replace("\n", "\r\n") : lines) + text.substring(at);
    }

    private static List<Entry> nested(List<String> path, List<Entry> entries) {
        return path.isEmpty() ? entries : List.of(Entry.of(path.get(0), nested(path.subList(1, path.size()), entries)));
    }

    private static String blocks(List<Entry> entries) {
        return entries.stream().map(Entry::block).collect(Collectors.joining());
    }

    private static String flows(List<Entry> entries) {
        return entries.stream().map(Entry::flow).collect(Collectors.joining(", "));
    }

    private static Mark start(Node node) {
        return node.getStartMark().orElseThrow();
    }

    /** The parser counts code points. */
    private int offset(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }
}
