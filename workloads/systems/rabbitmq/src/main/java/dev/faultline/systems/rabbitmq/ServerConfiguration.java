package dev.faultline.systems.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.cluster.Node;
import java.util.List;
import java.util.stream.Collectors;

/** The configuration and command line of the server on a node. */
final class ServerConfiguration {
    static final String DATA = "/var/lib/faultline/rabbitmq";

    /** The cookie with which Erlang nodes authenticate each other. */
    static final String COOKIE = "faultline";

    /** This file holds Erlang terms, so the server need not translate it at every start. */
    private static final String SETTINGS = "/etc/rabbitmq/advanced.config";

    /** A peer that is silent for 6 s counts as down. The default of 60 s would outlast every fault. */
    private static final String WATCHFUL = "-kernel net_ticktime 6";

    /** Nodes share the machine's processors: each has one scheduler, which sleeps when it has no work. */
    private static final String FRUGAL = "+S 1:1 +SDcpu 1:1 +sbwt none +sbwtdcpu none +sbwtdio none +stbt u";

    private ServerConfiguration() {}

    static String name(Node node) {
        return "rabbit@" + node.name();
    }

    static void configure(Node node, List<Node> nodes) {
        String settings =
                """
                [{rabbit, [
                  {loopback_users, []},
                  {log, [{categories, [{connection, [{level, error}]}]}]},
                  {cluster_partition_handling, pause_minority},
                  {cluster_nodes, {[%s], disc}},
                  {cluster_formation, [{internal_lock_retries, 50}, {discovery_retry_limit, 1}]}]}].
                """.formatted(nodes.stream().map(ServerConfiguration::name).collect(Collectors.joining(", ")));
        node.shell().upload(settings.getBytes(UTF_8), SETTINGS, 0644);
    }

    /**
     * Bypasses Debian's wrapper, which changes the user and captures the output. The command does not start with env,
     * because the harness waits for a process named by the first argument.
     */
    static List<String> command(Node node) {
        return List.of(
                "sh",
                "-c",
                "exec env \"$@\" sh /usr/lib/rabbitmq/bin/rabbitmq-server",
                "sh",
                "LANG=C.UTF-8",
                "RABBITMQ_NODENAME=" + name(node),
                "RABBITMQ_MNESIA_BASE=" + DATA,
                "RABBITMQ_LOGS=-",
                "RABBITMQ_PLUGINS_DIR=/opt/rabbitmq/plugins",
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="
                        + String.join(" ", FRUGAL, WATCHFUL, "-pa /opt/rabbitmq/modules -setcookie", COOKIE));
    }
}
