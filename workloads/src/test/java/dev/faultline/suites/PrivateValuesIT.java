package dev.faultline.suites;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Background;
import dev.faultline.cli.Unpacked;
import dev.faultline.harness.report.chart.ViewerData;
import dev.faultline.release.Finished;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A random value in every origin, under a harmless name, from {@code record} to the repeat of a packed failure. */
@ExtendWith(Containers.class)
@Tag("slow")
class PrivateValuesIT {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

    /** It prints all that it gets, needs the right values, and with a flaw logs a line that the test declares fatal. */
    private static final String SERVER = """
        use IO::Socket::INET;
        $| = 1;
        $SIG{PIPE} = "IGNORE";
        my $given = join " ", @ARGV, @ENV{qw(HOOK FILED SIDE INLINE)}, `cat /app.conf /conf.d/mail.json`;
        print "$given\\n", `printf %s $ENV{SIDE} | base64`;
        unpack("%32C*", $given) == $ENV{SUM} or die "wrong values";
        my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 128, ReuseAddr => 1);
        my ($count, @orders);
        sub answer {
            my ($head, $body) = @_;
            return (200, "[" . join(",", @orders) . "]") if $head =~ m{^GET /orders};
            return (404, "{}") unless $head =~ m{^POST /orders};
            print "order $body\\n";
            my ($voucher) = $body =~ /"voucher": ?"(\\w+)"/;
            $count++ if $ENV{FLAW};
            return (500, qq({"error": "cannot reach $ENV{HOOK}"})) if $count == 10;
            print "lost an order for $ENV{HOOK}\\n" if $count == 20;
            push @orders, $body;
            return (unpack("%32C*", $voucher) == $ENV{VOUCHER_SUM} ? 201 : 422, "{}");
        }
        while (my $client = $server->accept) {
            my $head = do { local $/ = "\\r\\n\\r\\n"; <$client> };
            read $client, my $body, $head =~ /content-length: (\\d+)/i ? $1 : 0;
            printf $client "HTTP/1.0 %d -\\r\\nContent-Type: application/json\\r\\n\\r\\n%s", answer($head, $body);
            close $client;
        }
        """;

    private static final String COMPOSE = """
        services:
          web:
            image: %s
            entrypoint: [perl, /web.pl]
            command: [%s]
            environment: {FLAW: "${FLAW:-}", HOOK: "${HOOK}", FILED: "${FILED}", INLINE: %s, SUM: %d, VOUCHER_SUM: %d}
            env_file: side.env
            labels: {owner: %s}
            ports: ["127.0.0.1:%d:8000"]
            volumes: ["./web.pl:/web.pl:ro", "./app.conf:/app.conf:ro", "./conf.d:/conf.d:ro"]
        """;

    private static final String CLIENT = """
        curl -fsS --noproxy '*' -o /dev/null "$FAULTLINE_URL/orders" --json '{"ref": 1, "voucher": "%s"}'
        curl -fsS --noproxy '*' -o /dev/null "$FAULTLINE_URL/orders"
        """;

    @TempDir
    Path top;

    private final Random random = new Random(Long.getLong("seed", 4));
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, String> shell = new HashMap<>();
    private Path project;

    @Test
    void no_value_is_printed_or_stored_and_the_packed_run_fails_again() throws Exception {
        writeProject();
        String recorded = faultline(0, "record", "--", "sh", "../client.sh");
        String before = Files.readString(project.resolve("compose.yaml"));
        faultline(0, "init", "--requests", matches("\\S+\\.har", recorded).get(0));
        String section = Files.readString(project.resolve("compose.yaml")).substring(before.length());
        assertNothingIn("the section", section);
        Files.writeString(
                project.resolve("compose.yaml"), before + section + "  logs: {fatal: ['order for https://hooks']}\n");

        shell.put("FLAW", "loses");
        String failure = "lost an order for ***[HOOK]";
        assertThat(faultline(1, "run", "--system=compose.yaml", "--workload=set", "--rate=25", "--time-limit=3"))
                .contains(failure);
        assertThat(faultline(1, "analyze", "latest")).contains(failure);
        faultline(0, "pack", "latest", "--include=web.pl", "--output=../run.zip");
        Unpacked unpacked = Unpacked.of(top.resolve("run.zip"));
        assertNothingIn(project.resolve("results"));
        assertNothingIn(unpacked.run());

        Map<String, String> recipient = new HashMap<>(Map.of("XDG_STATE_HOME", top + "/other-state"));
        String missing = unpacked.replay(recipient).exitsWith(254);
        supply(missing, unpacked.run(), recipient);
        String repeated = unpacked.replay(recipient).exitsWith(1);
        assertThat(repeated).contains(failure);
        assertNothingIn("the repeat", repeated);
        assertNothingIn(unpacked.run().resolve("results"));
    }

    private String value(String origin) {
        return values.computeIfAbsent(
                origin,
                any -> random.ints(20, 0, LETTERS.length())
                        .mapToObj(at -> LETTERS.substring(at, at + 1))
                        .collect(Collectors.joining()));
    }

    private void writeProject() throws Exception {
        project = Files.createDirectories(top.resolve("shop/conf.d")).getParent();
        shell.put("XDG_STATE_HOME", top + "/state");
        shell.put("HOOK", "https://hooks.example.test/" + value("shell"));
        String conf = "relay = " + value("mounted file") + "\n";
        String json = "{\"from\": \"" + value("mounted directory") + "\"}\n";
        Files.writeString(project.resolve("web.pl"), SERVER);
        Files.writeString(project.resolve(".env"), "FILED=" + value(".env") + "\n");
        Files.writeString(project.resolve("side.env"), "SIDE=" + value("env_file") + "\n");
        Files.writeString(project.resolve("app.conf"), conf);
        Files.writeString(project.resolve("conf.d/mail.json"), json);
        Files.writeString(top.resolve("client.sh"), CLIENT.formatted(value("recording")));
        String given = String.join(
                " ",
                value("command"),
                shell.get("HOOK"),
                value(".env"),
                value("env_file"),
                value("environment"),
                conf,
                json);
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Files.writeString(
                    project.resolve("compose.yaml"),
                    COMPOSE.formatted(
                            TutorialIT.baseImage(),
                            value("command"),
                            value("environment"),
                            given.chars().sum(),
                            value("recording").chars().sum(),
                            value("label"),
                            free.getLocalPort()));
        }
    }

    /** The recipient gets exactly what the script has named. */
    private void supply(String missing, Path run, Map<String, String> recipient) throws Exception {
        Map<String, String> byName = Map.of(
                "HOOK", shell.get("HOOK"),
                "FILED", value(".env"),
                "SECRET_1", value("command"),
                "SECRET_2", value("environment"),
                "SECRET_3", value("label"));
        matches("\\w+(?= is not set)", missing)
                .forEach(name -> recipient.put(name, name.contains("VOUCHER") ? value("recording") : byName.get(name)));
        for (String file : matches("(?<=project/)\\S+(?= is missing)", missing)) {
            Finished.of(project, Map.of(), List.of("cp", "-R", file, run + "/project/"))
                    .exitsWith(0);
        }
    }

    private String faultline(int code, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(Background.faultline());
        command.addAll(List.of(arguments));
        String output = Finished.of(project, shell, command).exitsWith(code);
        assertNothingIn("the output of " + arguments[0], output);
        return output;
    }

    private void assertNothingIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> files = all.filter(Files::isRegularFile).toList();
            assertThat(files).anyMatch(file -> file.endsWith("report.html"));
            for (Path file : files) {
                String text = Files.readString(file, ISO_8859_1);
                assertNothingIn(file.toString(), text);
                assertThat(text).as("%s, which this test cannot unpack", file).doesNotStartWith("\u001f\u008b");
                if (file.endsWith("report.html")) {
                    assertThat(ViewerData.compressedTexts(text))
                            .isNotEmpty()
                            .allSatisfy(unpacked -> assertNothingIn("the data of " + file, unpacked));
                }
            }
        }
    }

    /** Looks for the middle of each value, which is also there in Base64 at one of three offsets. */
    private void assertNothingIn(String place, String text) {
        values.forEach((origin, value) -> {
            Stream<String> encoded = Stream.of(3, 4, 5)
                    .map(from -> value.substring(from, from + 9).getBytes(ISO_8859_1))
                    .map(Base64.getEncoder()::encodeToString);
            assertThat(Stream.concat(Stream.of(value.substring(4, 14)), encoded))
                    .as("the value of %s in %s", origin, place)
                    .noneMatch(text::contains);
        });
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
