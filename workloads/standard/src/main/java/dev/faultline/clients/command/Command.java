package dev.faultline.clients.command;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Clients that are an external program, with one operating system process for each process of the history. The
 * program's environment contains {@code FAULTLINE_WORKLOAD}, {@code FAULTLINE_NODE} (the node's name), {@code FAULTLINE_TIMEOUT_MILLIS} (how long
 * Faultline waits for a response) and each option of the run, such as {@code FAULTLINE_OPTION_ACCOUNTS}.
 */
public final class Command implements TakesOperations {
    private final Path program;
    private final Function<Node, List<String>> arguments;
    private final Path folder;
    private final Map<String, String> environment;
    private final SlowStartHandler starts = new SlowStartHandler();
    private final SentValueTypes kinds = new SentValueTypes();
    private final ReusablePrograms kept = new ReusablePrograms();
    private boolean restarts = true;

    /** @param folder the program's working directory */
    public Command(Path program, Function<Node, List<String>> arguments, Path folder) {
        this(program, arguments, folder, Map.of());
    }

    /**
     * @param environment variables that the program gets in addition to those of this process, and that override them
     */
    public Command(Path program, Function<Node, List<String>> arguments, Path folder, Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
        this.program = program;
        this.arguments = arguments;
        this.folder = folder;
    }

    /** The same program, which keeps running after it has itself answered {@code info}. */
    public Command withoutRestarts() {
        Command command = new Command(program, arguments, folder, environment);
        command.restarts = false;
        return command;
    }

    @Override
    public ClientProcess client(Node node, Options options, Duration timeout, Path log) throws IOException {
        return client("", node, options, timeout, log);
    }

    @Override
    public ClientProcess client(String workload, Node node, Options options, Duration timeout, Path log)
            throws IOException {
        List<String> words = new ArrayList<>();
        words.add(program.toString());
        words.addAll(arguments.apply(node));
        ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("FAULTLINE_WORKLOAD", workload);
        builder.environment().put("FAULTLINE_NODE", node.name());
        Optional.ofNullable(node.member())
                .ifPresent(member -> builder.environment().put("FAULTLINE_SERVICE", member.service()));
        builder.environment().put("FAULTLINE_TIMEOUT_MILLIS", Long.toString(timeout.toMillis()));
        options.all()
                .forEach((name, value) -> builder.environment()
                        .put("FAULTLINE_OPTION_" + name.toUpperCase(Locale.ROOT).replace('-', '_'), value));
        CommandClient.Programs programs = starts.of(builder, log, timeout);
        return new CommandClient(restarts ? programs : kept.of(programs, builder, log), timeout, kinds);
    }
}
