package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code check} reads the words, times and flags that other programs record. */
class RecorderSpellingsTest {
    /** A stale read, whose events are 100 units of time apart. */
    private static final String EVENTS = """
            {"process": 1, "type": "invoke", "f": "write", "value": 1, "time": 1772366400000}
            {"process": 1, "type": "ok", "f": "write", "time": 1772366400100}
            {"process": 1, "type": "invoke", "f": "write", "value": 2, "time": 1772366400200}
            {"process": 1, "type": "ok", "f": "write", "time": 1772366400300}
            {"process": 2, "type": "invoke", "f": "read", "time": 1772366400400}
            {"process": 2, "type": "ok", "f": "read", "value": 1, "time": 1772366400500}
            """;

    @TempDir
    Path folder;

    /** All that the command prints. */
    private String check(String content, String... options) throws IOException {
        return check(Files.writeString(folder.resolve("history"), content), options);
    }

    private static String check(Path file, String... options) {
        List<String> words = new ArrayList<>(List.of("check", file.toString()));
        words.addAll(List.of(options));
        Terminal.Ended ended = Terminal.run(words.toArray(String[]::new));
        return String.join("\n", ended.out()) + String.join("\n", ended.err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "committed": false                                  | G1a
            "aborted": true                                     | G1a
            "status": "ok", "output": {"committed": false}      | G1a
            "committed": false, "error": "deadlock"             | G1a
            "committed": false, "error": "connection reset"     | '  valid  '
            "committed": false, "error": "result is ambiguous"  | '  valid  '
            "committed": false, "error": "HTTP 500"             | '  valid  '
            "committed": false, "status": "timeout"             | '  valid  '
            "committed": true, "aborted": false                 | '  valid  '
            """)
    void flagsSayWhetherATransactionCommitted(String fields, String expected) throws IOException {
        assertThat(check("""
                {"ops": [["w", "x", 1]], "client": 1, %s, "start": 0, "end": 5}
                {"ops": [["r", "x", 1]], "client": 2, "start": 10, "end": 15}
                """.formatted(fields))).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"status\": 409", "\"status\": \"409 Conflict\"", "\"output\": {\"status\": 409}"})
    void aStatusIsTranslatedWhereverItStands(String status) throws IOException {
        String history = """
                {"client": 1, "op": "put", "key": "a", "value": 2, %s, "start": 0, "end": 5}
                {"client": 2, "op": "get", "key": "a", "value": 2, "start": 10, "end": 15}
                """.formatted(status);

        assertThat(check(history, "--status", "409=fail")).contains("  invalid  ");
        assertThat(check(history, "--status", "409=info")).contains("  valid  ");
    }

    @Test
    void theFlagOfACommitIsNamedAsIgnoredBesideASingleWrite() throws IOException {
        assertThat(check("client,op,value,start,end,committed\n1,write,1,0,1,false\n2,read,1,2,3,true\n"))
                .contains("  valid  ", "the ignored field committed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-01 14:00:0%d.000123+02
            2026-03-01 12:00:0%d UTC
            2026-03-01 13:00:0%d.5 +0100 CET
            2026-03-01 09:00:0%d.5 -0300 -03 m=+0.001250
            """)
    void timesOfPostgresAndGoKeepTheirZone(String time) throws IOException {
        String calls = """
                {"client": 1, "op": "write", "value": 1, "start": "2026-03-01T12:00:02Z", "end": "2026-03-01T12:00:03Z"}
                {"client": 1, "op": "write", "value": 2, "start": "2026-03-01T12:00:06Z", "end": "2026-03-01T12:00:07Z"}
                {"client": 2, "op": "read", "value": 1, "start": "%s", "end": "%s"}
                """;
        assertThat(check(calls.formatted(time.formatted(4), time.formatted(5)))).contains("  valid  ");
        assertThat(check(calls.formatted(time.formatted(8), time.formatted(9)))).contains("  invalid  ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"01/03/2026 12:00\"", "1e-999999999M"})
    void aTimeThatCannotBeReadIsNamed(String time) throws IOException {
        assertThat(check("{:client 1 :op :read :value 1 :start %s :end %s}".formatted(time, time)))
                .contains(":1:1: expected a time");
    }

    @Test
    void eventsMayCountMillisecondsOrSeconds() throws IOException {
        assertThat(check(EVENTS)).contains("0.400 .. 0.500 s");
        assertThat(check(EVENTS.replace("1772366400", "1772366"))).contains("400.000 .. 500.000 s");
        assertThat(check(EVENTS.replace("1772366400", "7").replace("time", "time_ms")))
                .contains("7.400 .. 7.500 s");
    }

    @Test
    void nanosecondsThatOnlyLookLikeADateStayNanoseconds() throws IOException {
        assertThat(check(EVENTS.replace("1772366400500", "1773366400500"))).contains("1772.366 .. 1773.366 s");
    }

    @Test
    void functionsMayBeInCapitalsAndKeywordsInStrings() throws IOException {
        assertThat(check(EVENTS.replace("write", "WRITE").replace("read", "Read"), "--model", "register"))
                .contains("  invalid  ", "write 2 had completed");
        assertThat(check("""
                {"process": ":nemesis", "type": ":info", "f": ":start"}
                {"process": 1, "type": ":invoke", "f": ":txn", "value": [[":w", 2, 1]]}
                {"process": 1, "type": ":fail", "f": ":txn", "value": [[":w", 2, 1]]}
                {"process": 2, "type": ":invoke", "f": ":txn", "value": [[":r", 2, null]]}
                {"process": 2, "type": ":ok", "f": ":txn", "value": [[":r", 2, 1]]}
                """)).contains("G1a");
    }

    @Test
    void statusesAndTypesCanBeTranslated() throws IOException {
        String calls = "client,op,value,start,end,status\n1,write,1,0,1,%s\n2,read,1,2,3,%s\n";
        assertThat(check(calls.formatted("201 Created", "200 OK"))).contains("  valid  ");
        assertThat(check(calls.formatted("201 Created", "404 Not Found"))).contains("  invalid  ");
        assertThat(check(calls.formatted(9, 0))).contains("not 9", "--status NAME=STATUS");
        assertThat(check(calls.formatted(9, 0), "--status", "0=ok", "--status", "9=info"))
                .contains("  valid  ");
        assertThat(check(calls.formatted(9, 0), "--status", "0=ok", "--status", "9=fail"))
                .contains("  invalid  ");
        assertThat(check(calls.formatted(0, 5), "--status", "0=ok", "--status", "5=absent"))
                .contains("  invalid  ", "read -> nil");
        assertThat(check(calls, "--status", "0=fine")).contains("--status: \"0\" must stand for one of ok, fail");
        String events = EVENTS.replace("invoke", "Call").replace("ok", "Return");
        assertThat(check(events)).contains("as in call=invoke");
        assertThat(check(events, "--status", "call=invoke", "--status", "return=ok"))
                .contains("  invalid  ");
    }

    @Test
    void aWideTableIsReadOrItsLimitIsNamed() throws IOException {
        String table = "client,op,value,start,end,%s\n1,write,1,0,1,\n2,read,2,2,3,\n";
        assertThat(check(table.formatted("x".repeat(5_000)))).contains("  invalid  ");
        assertThat(check(table.formatted("x".repeat(70_000)))).contains("columns to end within 65536 bytes");
        Path compressed = folder.resolve("history.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
            out.write(table.formatted("x".repeat(5_000)).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(check(compressed)).contains("  invalid  ");
    }

    @Test
    void hugeNumbersAreNeitherExpandedNorConfused() throws IOException {
        String table = "client,op,value,start,end\n1,write,%s,0,1\n2,read,%s,2,3\n";
        assertThat(check(table.formatted("4e2012345678", "5e2012345678"))).contains("  invalid  ");
        assertThat(check(table.formatted("9".repeat(1001), 1)))
                .contains(":2:1: expected a number of at most 1000 digits");
        assertThat(check("{\"value\": " + "9".repeat(1001) + "}")).contains("a number of at most 1000 digits");
    }

    @Test
    void controlCharactersInNamesArePrintedEscaped() throws IOException {
        assertThat(check("{\"client\": 1, \"op\": \"a\\u001bb\", \"c\\nd\": 1, \"start\": 0, \"end\": 1}"))
                .contains("a\\u001bb", "c\\u000ad")
                .hasLineCount(2);
        assertThat(check(EVENTS.replaceFirst("write", "a\\\\u001bb"))).contains("expected :f to be a\\u001bb");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"prefix": "/p/"} | [2, "/p/a", 1], [4, "/p/b", 3]                 | '  valid  '
            {"prefix": "/p/"} | [4, "/p/b", 3]                                 | on prefix "/p/" from revision 2 began with
            {"prefix": "/p/"} | [2, "/p/a", 1], [3, "/n/a", 2], [4, "/p/b", 3] | "only watched keys" is broken
            "/p/"             | [2, "/p/a", 1], [4, "/p/b", 3]                 | record its key as {:prefix "/p/"}
            null              | [1, "old", 9], [2, "/p/a", 1]                  | if the store was not empty
            """)
    void watchesMayBeCallRecordsAndCoverAPrefix(String key, String events, String expected) throws IOException {
        String write = """
                {"client": 0, "op": "write", "input": [["%1$s", %2$d]], "start": %2$d, "end": %2$d, \
                "output": {"revision": %3$d, "changes": [["%1$s", %2$d]]}}
                """;
        String watch = """
                {"client": 1, "op": "watch", "output": {"watches": [[%s, 2]], "revisions": [4]}, "start": 5, "end": 6}
                {"client": 1, "op": "poll", "output": {"responses": [[0, "events", [%s]]]}, "start": 7, "end": 8}
                """;
        String writes = write.formatted("/p/a", 1, 2) + write.formatted("/n/a", 2, 3) + write.formatted("/p/b", 3, 4);
        assertThat(check(writes + watch.formatted(key, events), "--model", "watch"))
                .contains(expected);
    }
}
