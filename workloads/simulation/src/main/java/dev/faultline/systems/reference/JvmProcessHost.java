package dev.faultline.systems.reference;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Reply;
import dev.faultline.node.NodeProgram;
import dev.faultline.node.NodeView;
import dev.faultline.node.protocol.Request;
import dev.faultline.node.protocol.RequestFrame;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.protocol.ResponseFrame;
import dev.faultline.node.protocol.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A real node, which runs the program in a separate JVM with TCP and files. */
record JvmProcessHost(Node node) implements ReferenceHost {
    /** The jar is outside the data directory, whose disk may fail. */
    private static final String JAR = "/opt/faultline/node-programs.jar";

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(700);

    /** A fresh start uploads the jar, and restarts reuse it. */
    @Override
    public void launch(Supplier<NodeProgram> program, boolean fresh) {
        if (!(program instanceof Launch launch)) {
            throw new IllegalArgumentException("program: a process of its own runs a Launch only, not " + program);
        }
        String storage = ReferenceSystem.dataDirectory(launch.program()) + "/storage";
        if (fresh) {
            node.shell().remove(storage);
            node.shell().upload(NodeJarBuilder.bytes(), JAR, 0644);
        }
        node.shell().daemon(ReferenceSystem.log(launch.program()), command(launch, storage));
    }

    private static List<String> command(Launch launch, String storage) {
        List<String> words = new ArrayList<>(List.of(
                "java",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                JAR,
                "--program",
                launch.program(),
                "--id",
                Integer.toString(launch.node()),
                "--address",
                launch.address(),
                "--client-port",
                Integer.toString(ReferenceSystem.CLIENT_PORT),
                "--data",
                storage,
                "--peers",
                launch.members().entrySet().stream()
                        .map(member -> member.getKey() + "=" + member.getValue())
                        .collect(Collectors.joining(","))));
        launch.options().forEach((name, value) -> words.addAll(List.of("--option", name + "=" + value)));
        return words;
    }

    @Override
    public Optional<SystemUnderTest.Process> process() {
        return Processes.named(node, "java");
    }

    @Override
    public Optional<NodeView> view() {
        try (Connection connection = connect()) {
            Response response = connection.await(PROBE_TIMEOUT, done -> {
                connection.listen(frame ->
                        done.accept(Reply.of(ResponseFrame.decode(frame).response())));
                connection.send(
                        new RequestFrame(1, new Request.Status(), 0).encode(),
                        () -> done.accept(Reply.failed(new IOException("it hung up"))));
            });
            return response instanceof Response.Ok ok && ok.value() instanceof Value.Text text
                    ? Optional.of(view(text.text()))
                    : Optional.empty();
        } catch (Exception e) {
            return Optional.empty(); // a node that does not respond has no view
        }
    }

    /** Parses {@code name=value} lines. A missing number is 0. */
    static NodeView view(String status) {
        Map<String, String> lines = status.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> first));
        return new NodeView(
                lines.getOrDefault("role", ""),
                number(lines, "term"),
                (int) number(lines, "leader"),
                number(lines, "committed"),
                number(lines, "applied"));
    }

    private static long number(Map<String, String> lines, String name) {
        return Long.parseLong(lines.getOrDefault(name, "0"));
    }

    @Override
    public Connection connect() {
        try {
            return new SocketConnection(node.fromHere(ReferenceSystem.CLIENT_PORT), PROBE_TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
