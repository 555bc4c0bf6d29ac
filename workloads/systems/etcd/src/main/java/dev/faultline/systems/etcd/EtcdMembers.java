package dev.faultline.systems.etcd;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.ShellException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads and changes etcd's member list by running {@code etcdctl} on a node, against that node's member. */
record EtcdMembers(EtcdTls tls) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String INITIAL_CLUSTER = "ETCD_INITIAL_CLUSTER=";

    /**
     * One line of the member list.
     *
     * @param id the hexadecimal ID that etcdctl takes
     * @param name empty until the member has started
     * @param peerUrl the URL at which other members reach it
     */
    record Member(String id, String name, String peerUrl) {

        /** Reads {@code id, status, name, peer URLs, client URLs, learner}. */
        static Optional<Member> parse(String line) {
            String[] parts = line.split(", ", -1);
            return parts.length < 5 ? Optional.empty() : Optional.of(new Member(parts[0], parts[2], parts[3]));
        }
    }

    /** The members' node names. A member that matches no node is listed by its etcd name, or else by its peer URL. */
    Optional<SortedSet<String>> names(Node via, Cluster cluster) {
        return list(via).map(members -> {
            SortedSet<String> names = new TreeSet<>();
            members.forEach(member -> names.add(Stream.concat(cluster.nodes().stream(), cluster.spares().stream())
                    .filter(node -> tls.url(via, node, Etcd.PEER_PORT).equals(member.peerUrl()))
                    .map(Node::name)
                    .findFirst()
                    .orElse(member.name().isEmpty() ? member.peerUrl() : member.name())));
            return names;
        });
    }

    private Optional<List<Member>> list(Node via) {
        Shell.Result result = etcdctl(via, "list");
        return result.ok()
                ? Optional.of(result.out()
                        .lines()
                        .map(Member::parse)
                        .flatMap(Optional::stream)
                        .toList())
                : Optional.empty();
    }

    /**
     * @throws ShellException if the node is not a member, or with etcd's message if etcd refuses
     */
    void remove(Node node, Node via) {
        String url = tls.url(via, node, Etcd.PEER_PORT);
        Member member = list(via).orElse(List.of()).stream()
                .filter(m -> m.peerUrl().equals(url))
                .findFirst()
                .orElseThrow(() -> new ShellException(via + " tells of no member at " + url, null));
        etcdctl(via, "remove", member.id()).orThrow();
    }

    /**
     * Adds a node that is not running yet.
     *
     * @return all members with their peer URLs, for the new node's {@code --initial-cluster}
     * @throws ShellException with etcd's message if etcd refuses
     */
    String add(Node newcomer, Node via) {
        String output = etcdctl(via, "add", newcomer.name(), "--peer-urls=" + tls.url(via, newcomer, Etcd.PEER_PORT))
                .orThrow();
        return initialCluster(output);
    }

    /** Extracts the initial cluster from the output of {@code etcdctl member add}. */
    static String initialCluster(String output) {
        return output.lines()
                .filter(line -> line.startsWith(INITIAL_CLUSTER))
                .map(line -> line.substring(INITIAL_CLUSTER.length()).replace("\"", ""))
                .findFirst()
                .orElseThrow(() -> new ShellException("etcdctl did not say who the members are: " + output, null));
    }

    private Shell.Result etcdctl(Node node, String... words) {
        List<String> command = new ArrayList<>(List.of("env", "ETCDCTL_API=3", "etcdctl"));
        command.addAll(tls.etcdctlFlags(node));
        command.addAll(List.of("--dial-timeout=2s", "--command-timeout=5s", "member"));
        command.addAll(List.of(words));
        return node.shell().exec(TIMEOUT, command);
    }
}
