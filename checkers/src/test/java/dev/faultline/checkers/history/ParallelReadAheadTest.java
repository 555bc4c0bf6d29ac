package dev.faultline.checkers.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are long enough to be parsed on several cores give the events and the errors that they hold by construction. */
class ParallelReadAheadTest {
    private static final int OPERATIONS = 15_000;
    private static final List<Event> EVENTS = events();

    private static List<Event> events() {
        Random random = new Random(1);
        List<Event> events = new ArrayList<>();
        for (long op = 0; op < OPERATIONS; op++) {
            List<Object> values = List.of(
                    op,
                    Long.MAX_VALUE - op % 7,
                    List.of(op % 5, List.of(op % 3, "é" + op % 11, 123_456_789L)),
                    List.of(List.of(Keyword.of("append"), op % 9, op), List.of(Keyword.of("r"), op % 9, List.of())),
                    Map.of(Keyword.of("from"), List.of(op % 4, 1L, 2L)),
                    Set.of(op % 6));
            Object value = values.get(random.nextInt(values.size()));
            ProcessId process = ProcessId.client(op / 100 + random.nextInt(3));
            Map<Keyword, Object> extra = Map.of(Keyword.of("node"), List.of("n", op % 3, 0L));
            for (EventType type : List.of(EventType.INVOKE, op % 13 == 0 ? EventType.FAIL : EventType.OK)) {
                Object error = type == EventType.FAIL ? "busy" : null;
                events.add(new Event(events.size(), type, process, "f" + op / 4000, value, op, error, extra));
            }
        }
        return events;
    }

    private static List<String> lines() {
        return EVENTS.stream().map(HistoryWriter::line).collect(Collectors.toCollection(ArrayList::new));
    }

    private static History read(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        assertThat(bytes.length).isGreaterThan(8 * ParsedBlock.CAPACITY);
        return History.read(new ByteArrayInputStream(bytes), "long.edn", bytes.length, Set.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n",
                "\r\n",
                ",\n ",
                " ",
                "\n; {:process 0, :type :invoke, :f :no}\n",
                "\n#_\n{:process 0, :type :invoke, :f :no}\n"
            })
    void whatever_stands_between_the_events(String between) throws IOException {
        assertThat(read(String.join(between, lines())).events()).isEqualTo(EVENTS);
    }

    @Test
    void in_one_vector_with_events_of_several_lines_and_without_indices() throws IOException {
        String text = "[" + String.join("\n", lines()).replaceAll(":index \\d+, ", "") + "]";
        assertThat(read(text).events()).isEqualTo(EVENTS);
        assertThat(read(text.replace(", :f", "\n:f")).events()).isEqualTo(EVENTS);
    }

    @Test
    void lines_of_a_text_that_look_like_events_are_no_events() throws IOException {
        String text = "\n{:process 1, :type :invoke, :f :inside}\n{:process 1, :type :ok, :f :inside}".repeat(50);
        String event = "{:process :nemesis, :type :info, :f :log, :value \"" + text + "\"}\n";
        assertThat(read(event.repeat(1000)).events()).hasSize(1000).allMatch(one -> text.equals(one.value()));
    }

    @Test
    void equal_values_of_different_blocks_have_one_code() throws IOException {
        History history = read(String.join("\n", lines()));
        assertThat(history.columns().valueTable()).doesNotHaveDuplicates();
    }

    @Test
    void events_in_json() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int op = 0; op < 2 * OPERATIONS; op++) {
            for (String type : List.of("invoke", "ok")) {
                text.append("{\"process\": 1, \"type\": \"" + type + "\", \"f\": \"add\", \"value\": [0, 1, " + op
                        + "]}\n");
            }
        }
        List<Operation> operations = read(text.toString()).operations();
        assertThat(operations).hasSize(2 * OPERATIONS);
        assertThat(operations)
                .allMatch(op -> List.of(0L, 1L, op.invokedRank() / 2L).equals(op.result()));
    }

    @ParameterizedTest
    @ValueSource(ints = {12_000, 19_998, 2 * OPERATIONS - 2})
    void an_error_has_its_line_and_column(int invocation) {
        List<String> unpaired = lines();
        String first = unpaired.get(invocation);
        unpaired.set(invocation, first + " " + first);
        assertThatThrownBy(() -> read(String.join("\n", unpaired)))
                .hasMessageStartingWith(
                        "long.edn:" + (invocation + 1) + ":" + (first.length() + 2) + ": expected process");
        List<String> malformed = lines();
        malformed.set(invocation, "{:process 0, :type :invoke, :f :read, :value ]}");
        assertThatThrownBy(() -> read(String.join("\n", malformed)))
                .hasMessageStartingWith("long.edn:" + (invocation + 1) + ":46: ");
    }

    @Test
    void a_torn_last_line_is_dropped_on_recovery(@TempDir Path folder) throws IOException {
        String text = String.join("\n", lines());
        Recovered recovered =
                History.recover(Files.writeString(folder.resolve("torn.edn"), text.substring(0, text.length() - 9)));
        assertThat(recovered.history().events()).isEqualTo(EVENTS.subList(0, EVENTS.size() - 1));
    }

    @Test
    void a_failure_of_the_file_is_not_taken_for_its_end() {
        byte[] bytes = (String.join("\n", lines()) + "\n").getBytes(StandardCharsets.UTF_8);
        InputStream failing = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("the disk failed");
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return read();
            }
        };
        InputStream in = new SequenceInputStream(new ByteArrayInputStream(bytes), failing);
        assertThatThrownBy(() -> History.read(in, "long.edn", bytes.length, Set.of()))
                .hasMessage("the disk failed");
    }

    @Test
    void the_events_of_a_block_are_taken_and_not_parsed_again() throws IOException {
        Assumptions.assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "one core parses nothing ahead");
        byte[] bytes = ("\n" + String.join("\n", lines())).getBytes(StandardCharsets.UTF_8);
        long whole = new String(Arrays.copyOf(bytes, ParsedBlock.CAPACITY), StandardCharsets.UTF_8)
                        .lines()
                        .count()
                - 2;
        try (ParallelReadAhead ahead = new ParallelReadAhead(new ByteArrayInputStream(bytes))) {
            ahead.start(false);
            ByteSource source = new ByteSource(ahead, "long.edn", bytes.length);
            new EdnParser(source).skipBlank();
            HistoryBuilder builder = new HistoryBuilder();
            assertThat(ahead.appendParsed(builder, source)).isTrue();
            assertThat(builder.build().events()).isEqualTo(EVENTS.subList(0, (int) whole));
        }
    }
}
