package dev.faultline.systems.rabbitmq;

import dev.faultline.harness.cluster.Node;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Queries one node in Erlang for state that AMQP does not expose. {@code erl_call} takes milliseconds, whereas
 * {@code rabbitmqctl} starts a virtual machine and the management plugin's data is seconds old.
 */
record BrokerStatus(Node node, Duration patience) {
    /** A function from a queue to the number of its messages, whether they wait or are with a consumer. */
    private static final String COUNT = """
            Count = fun(Q) ->
              case amqqueue:get_type(Q) of
                rabbit_quorum_queue ->
                  {ok, N, _} = ra:consistent_query(amqqueue:get_pid(Q), fun rabbit_fifo:query_messages_total/1), N;
                _ -> [{messages, N}] = rabbit_amqqueue:info(Q, [messages]), N + 0
              end
            end,
            """;

    /**
     * Detects a broker that keeps running after a disk error, without the write-ahead log of its quorum queues or
     * without Mnesia. Mnesia stops a few seconds after it announces that it will.
     */
    private static final String LAME = """
            Lame = mnesia:system_info(is_running) =/= yes
              orelse (whereis(ra_log_wal) =:= undefined
                andalso lists:member(rabbit_quorum_queue, lists:map(fun amqqueue:get_type/1, rabbit_amqqueue:list()))),
            """;

    /** Whether the broker accepts AMQP connections. */
    boolean greets() {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout((int) patience.toMillis());
            socket.connect(node.fromHere(RabbitMq.CLIENT_PORT), socket.getSoTimeout());
            socket.getOutputStream().write(new byte[] {'A', 'M', 'Q', 'P', 0, 0, 9, 1});
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Sets a policy that mirrors classic queues on this many nodes. */
    void mirror(int copies, String syncMode) throws IOException {
        String answer = eval("""
                rabbit_policy:set(<<"/">>, <<"mirrors">>, <<".*">>,
                  [{<<"ha-mode">>, <<"exactly">>}, {<<"ha-params">>, %d}, {<<"ha-sync-mode">>, <<"%s">>},
                   {<<"ha-promote-on-failure">>, <<"always">>}, {<<"ha-promote-on-shutdown">>, <<"always">>}],
                  0, <<"queues">>, <<"faultline">>)""".formatted(copies, syncMode));
        if (!answer.equals("ok")) {
            throw new IOException("no policy for mirrors: " + answer);
        }
    }

    /** The Erlang node name of the queue's leader, or an error message if the query fails. */
    String leader() {
        return eval("[Q] = rabbit_amqqueue:list(), amqqueue:qnode(Q)");
    }

    /** Whether the queue itself says that it has no message. */
    boolean isEmpty() {
        return eval(COUNT + "[One] = rabbit_amqqueue:list(), Count(One)").equals("0");
    }

    /**
     * Syncs Mnesia's log, which reports a write error only to its next caller. Otherwise that would be the log dump,
     * which would crash Mnesia minutes later.
     */
    boolean hasGivenUpDisk() {
        return eval(LAME + "Lame orelse mnesia:sync_log() =/= ok").equals("true");
    }

    /** Returns why the node is not a healthy member of a cluster of this size, or empty if it is one. */
    Optional<String> problem(int nodes) {
        String answer = eval(COUNT + LAME + """
                case Lame orelse {length(rabbit_nodes:all_running()), rabbit_node_monitor:partitions(),
                      is_list(catch lists:map(Count, rabbit_amqqueue:list()))} of
                  true -> 'has given up its disk';
                  {%1$d, [], true} -> ok;
                  {%1$d, [], false} -> 'is not answered by the queue';
                  {_, [], _} -> 'does not run with all others';
                  _ -> 'knows of a partition'
                end""".formatted(nodes));
        return answer.equals("ok") ? Optional.empty() : Optional.of(node + " " + answer);
    }

    /**
     * Returns the value of an Erlang expression, or an error message. It evaluates nothing on a broker that is still
     * starting: listing queues reads the feature flags, and reading those while they load can hang the startup
     * (rabbitmq-server, pull request 8112).
     */
    private String eval(String expression) {
        String script =
                "printf 'ready = rabbit_boot_state:get(), %s.\\n' \"$1\" | /usr/lib/erlang/bin/erl_call -R -e -c "
                        + ServerConfiguration.COOKIE + " -address 127.0.0.1:" + RabbitMq.PEER_PORT;
        String output = node.shell()
                .exec(patience, List.of("sh", "-c", script, "sh", expression))
                .out()
                .strip();
        return output.startsWith("{ok, ")
                ? output.replaceAll("^\\{ok, '?|'?}$", "")
                : ("does not answer " + output.lines().findFirst().orElse("")).strip();
    }
}
