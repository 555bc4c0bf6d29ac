package dev.faultline.harness.system;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.ShellException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The arguments of an action's command, with placeholders for the target node. */
record ActionCommandTemplate(List<String> arguments) {
    /** {@code ${host}} is a variable of the shell and stays as it is. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{(node|host)}(?::(\\d{1,5})(?!\\d))?");

    private static final Pattern PORT = Pattern.compile("(?<!\\$)\\{port}");

    static ActionCommandTemplate of(String... arguments) {
        if (arguments.length == 0) {
            throw new IllegalArgumentException("command: must not be empty");
        }
        return new ActionCommandTemplate(List.of(arguments));
    }

    /** @param endpoint returns the {@code host:port} at which the command reaches a port of the node */
    List<String> on(Node node, IntFunction<String> endpoint) {
        return arguments.stream()
                .map(argument -> withPort(argument, node))
                .map(argument -> PLACEHOLDER.matcher(argument).replaceAll(found -> {
                    String port = found.group(2);
                    String value = found.group(1).equals("node")
                            ? node.name() + (port == null ? "" : ":" + port)
                            : port == null ? node.address() : endpoint.apply(Integer.parseInt(port));
                    return Matcher.quoteReplacement(value);
                }))
                .toList();
    }

    private static String withPort(String argument, Node node) {
        return node.clientPort()
                .map(port -> PORT.matcher(argument).replaceAll(port.toString()))
                .orElse(argument);
    }

    /**
     * The exit code and the last line of output.
     *
     * @throws ShellException with the same text if the command failed
     */
    static String outcome(Shell.Result result, Duration timeout) {
        if (!result.ok()) {
            throw new ShellException(result.summary(timeout), null);
        }
        return result.summary(timeout);
    }
}
