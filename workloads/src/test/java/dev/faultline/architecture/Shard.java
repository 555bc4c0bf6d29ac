package dev.faultline.architecture;

import dev.faultline.table.Row;
import dev.faultline.table.Row.Note;
import dev.faultline.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A line of {@code .ci/shards.txt}, which explains its words. A shard that runs a command has no words. */
public record Shard(int number, List<String> words) {

    private static final List<Row> ROWS = Table.rows();

    public static List<Shard> all() {
        return parse(Manual.text(Manual.TOP.resolve(".ci/shards.txt")));
    }

    static List<Shard> parse(String text) {
        return text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" +")))
                .map(words -> new Shard(
                        Integer.parseInt(words.get(0)),
                        words.get(1).equals("$") ? List.of() : words.subList(1, words.size())))
                .toList();
    }

    /** The rows that neither the regular test nor a suite runs. */
    public static List<Row> slowRows() {
        return ROWS.stream()
                .filter(row -> row.note(Note.QUICK).isEmpty() && row.suite().isEmpty())
                .toList();
    }

    /** Whether we wrote the row's system, and so know its right verdict. */
    public static boolean isOfReferenceCluster(Row row) {
        return List.of("single-leader", "leaderless", "sharded").contains(row.system());
    }

    /** The shard that this build runs. */
    public static Optional<Shard> current() {
        return Optional.ofNullable(Integer.getInteger("faultline.shard")).map(number -> all().get(number - 1));
    }

    static boolean selectsRows(String word) {
        return word.startsWith("rows:") || word.startsWith("bugs:");
    }

    public List<Row> rows() {
        return words.stream().filter(Shard::selectsRows).flatMap(Shard::rows).toList();
    }

    static Stream<Row> rows(String word) {
        String[] parts = word.split("[:/]");
        List<Row> rows = slowRows().stream()
                .filter(row -> parts[0].equals("bugs")
                        ? row.system().startsWith("workloads/published-bugs/" + parts[1] + "/")
                        : parts[0].equals("rows") && row.system().equals(parts[1]))
                .toList();
        return part(word, rows);
    }

    /** Every Nth row if the word ends with {@code :I/N}, and otherwise all. */
    private static Stream<Row> part(String word, List<Row> rows) {
        String[] part = word.substring(word.lastIndexOf(':') + 1).split("/", -1);
        return IntStream.range(0, rows.size())
                .filter(i -> part.length == 1 || i % Integer.parseInt(part[1]) + 1 == Integer.parseInt(part[0]))
                .mapToObj(rows::get);
    }
}
