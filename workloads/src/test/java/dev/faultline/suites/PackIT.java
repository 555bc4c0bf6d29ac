package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Unpacked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A failure of a Compose project can be handed on. */
@ExtendWith(Containers.class)
@Tag("slow")
class PackIT {
    private static final String PASSWORD = "Pk2-written-in-the-file";

    /** The server needs its password, and loses every tenth order. */
    private static final String SERVER = """
        #!/usr/bin/perl
        use IO::Socket::INET;
        $SIG{PIPE} = 'IGNORE';
        $ENV{DB_PASSWORD} =~ /^Pk2/ or die;
        my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 128, ReuseAddr => 1) or die $!;
        while (my $client = $server->accept) {
            push @orders, $1 if <$client> =~ m{^POST /orders/(\\d+)} && $1 % 10;
            while (<$client>) { last unless /\\S/ }
            my $body = '[' . join(',', @orders) . ']';
            print $client "HTTP/1.1 200 OK\\r\\nConnection: close\\r\\nContent-Length: ", length $body, "\\r\\n\\r\\n$body";
        }
        """;

    @Test
    void a_packed_run_fails_again_after_the_project_has_moved(@TempDir Path top) throws Exception {
        Path project = top.toRealPath().resolve("orders");
        Path results = Files.createDirectories(project.resolve("results"));
        Path server = Files.writeString(project.resolve("server.pl"), SERVER);
        assertThat(server.toFile().setExecutable(true)).isTrue();
        Path compose =
                Files.writeString(project.resolve("compose.yaml"), """
            services:
              api:
                image: %s
                entrypoint: [/server.pl]
                environment: {DB_PASSWORD: %s}
                volumes: ["${PWD}/server.pl:/server.pl:ro"]
            x-faultline:
              port: 8080
              client: {set: {add: "POST /orders/{value}", read: GET /orders}}
            """.formatted(TutorialIT.baseImage(), PASSWORD));
        Harness first = Harness.start(
                results,
                Harness.QUIET,
                "run",
                "--system=" + compose,
                "--workload=set",
                "--rate=20",
                "--time-limit=3",
                "--option=final-reads=linearizable");
        assertThat(first.exitCode()).isEqualTo(1);
        assertThat(first.output()).contains("is ready on every node").doesNotContain("cached: ", "env -u");

        Path zip = top.resolve("run.zip");
        Map<String, String> secret = Map.of("SECRET_1", PASSWORD);
        assertThat(Harness.run(results, "pack", "latest", "--output=" + zip).output())
                .contains("left out   " + server, "secrets: SECRET_1");
        assertThat(Unpacked.of(zip).replay(secret).exitsWith(254)).contains("server.pl is missing");

        assertThat(Harness.run(results, "pack", "latest", "--output=" + zip, "--include=" + project)
                        .exitCode())
                .isZero();
        Files.move(project, top.resolve("moved"));
        Unpacked unpacked = Unpacked.of(zip);
        try (Stream<Path> files = Files.walk(unpacked.run())) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain(PASSWORD));
        }
        assertThat(unpacked.replay(Map.of()).exitsWith(254)).contains("SECRET_1 is not set");
        assertThat(unpacked.replay(secret).exitsWith(1)).contains("· orders ·", "acknowledged elements were lost");
    }
}
