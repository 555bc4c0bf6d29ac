package dev.faultline.harness.cluster.proxy;

import dev.faultline.harness.cluster.proxy.EstablishedSockets.Socket;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The TCP connections of the processes that listen on the system's ports. On a shared host, this tells the system's
 * traffic on undeclared ports from that of other software.
 *
 * @param received the bytes that each connection has received so far
 */
record ListenerConnections(Map<Socket, Long> received) {
    private static final Pattern PID = Pattern.compile(",pid=(\\d+),");
    private static final Pattern RECEIVED = Pattern.compile("\\bbytes_received:(\\d+)");

    static ListenerConnections on(ProxiedNode node) {
        return parse(
                node.output("ss", "ss -Htnpi state listening state established"), SharedHost.systems(node.ownPorts()));
    }

    static ListenerConnections parse(String listed, Set<Integer> ports) {
        // The statistics of a socket are on an indented line of their own.
        List<String> lines = listed.replaceAll("\\n[ \\t]+", " ").lines().toList();
        Set<String> service = new HashSet<>();
        for (String line : lines) {
            if (line.startsWith("LISTEN") && ports.stream().anyMatch(port -> line.contains(":" + port + " "))) {
                service.addAll(pids(line));
            }
        }
        service.remove("1"); // systemd also holds the sockets of other services.
        Map<Socket, Long> received = new LinkedHashMap<>();
        for (String line : lines) {
            if (line.startsWith("ESTAB") && !Collections.disjoint(service, pids(line))) {
                Matcher count = RECEIVED.matcher(line);
                long bytes = count.find() ? Long.parseLong(count.group(1)) : 0;
                EstablishedSockets.parse(line.substring("ESTAB".length()))
                        .forEach(socket -> received.put(socket, bytes));
            }
        }
        return new ListenerConnections(received);
    }

    private static List<String> pids(String line) {
        return PID.matcher(line).results().map(pid -> pid.group(1)).toList();
    }

    /** A connection that has received data since the earlier listing, and whose other end belongs to the sender's service. */
    Optional<Socket> receivingFrom(ListenerConnections sender, ListenerConnections earlier) {
        return received.entrySet().stream()
                .filter(entry -> entry.getValue() > earlier.received.getOrDefault(entry.getKey(), 0L))
                .map(Map.Entry::getKey)
                .filter(socket -> !socket.local().equals(socket.remote()) && sender.hasOtherEndOf(socket))
                .findFirst();
    }

    private boolean hasOtherEndOf(Socket socket) {
        return received.containsKey(new Socket(
                /* local= */ socket.remote(),
                /* localPort= */ socket.remotePort(),
                /* remote= */ socket.local(),
                /* remotePort= */ socket.localPort(),
                socket.uid()));
    }
}
