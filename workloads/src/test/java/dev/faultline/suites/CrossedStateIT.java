package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.VerdictRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A kill must find something to lose in a store that keeps everything in memory, and never answers its first two writes. */
@ExtendWith(Containers.class)
@Tag("slow")
class CrossedStateIT {
    private static final String STORE = """
            use IO::Socket::INET;
            my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 128, ReuseAddr => 1) or die $!;
            my $ignored = -e '/started' ? 0 : 2;
            open my $mark, '>', '/started';
            $SIG{PIPE} = 'IGNORE';
            warn "listening\\n";
            my (%items, @hanging);
            while (my $client = $server->accept) {
                my ($method, $key, $value) = (<$client> // '') =~ m{^(\\w+) /items/([^/ ]+)/?(\\d*)} or next;
                while (<$client>) { last if /^\\r$/ }
                if ($method eq 'PUT') {
                    if ($key < 2e9 && $ignored-- > 0) { push @hanging, $client; next }
                    $items{$key} = $value;
                }
                my $body = $items{$key} // '';
                printf $client "HTTP/1.1 %d X\\r\\nConnection: close\\r\\nContent-Length: %d\\r\\n\\r\\n%s", $body eq '' ? 404 : 200, length $body, $body;
            }
            """;

    @TempDir
    Path folder;

    @Test
    void the_only_kill_waits_until_the_hanging_writers_have_stored_something() throws Exception {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
                services:
                  store:
                    image: %s
                    command: [perl, /store.pl]
                    volumes: ["%s:/store.pl:ro"]
                x-faultline:
                  port: 8080
                  client:
                    register:
                      read: {request: "GET /items/{key}", absent: 404}
                      write: PUT /items/{key}/{value}
                """.formatted(
                        TutorialIT.baseImage(), Files.writeString(folder.resolve("store.pl"), STORE)));
        String command =
                "run --rate 40 --concurrency 4 --op-timeout 5s --faults kill --fault-limit kill=1 --fault-hold 1s --time-limit 6 --seed 1 --system "
                        + file;

        Harness run = Harness.run(Files.createDirectory(folder.resolve("results")), command.split(" ", -1));

        assertThat(run.exitCode()).as(run.output()).isEqualTo(1);
        assertThat(run.verdict().causes())
                .extracting(VerdictRecord.Reason::code)
                .contains("violation");
    }
}
