package dev.faultline.harness.system;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A system with commands to add and remove members while it serves. It may refuse a change, temporarily or permanently,
 * with a {@link dev.faultline.harness.cluster.ShellException} that quotes its message.
 */
public interface ChangesMembership {

    /**
     * The members that this node reports, by node name; a member that is not one of the cluster's nodes has the
     * system's own name for it. Empty if the node does not answer.
     */
    Optional<SortedSet<String>> members(Node node, Cluster cluster);

    /** Removes a member. Its process may keep running for a while. */
    void removeMember(Node member, Node via);

    /** Makes the node, on which the system does not run, a member without any data, and starts it. */
    void addMember(Node newcomer, Node via, Options options);

    /** Whether the node has caught up: it answers a read that sees everything acknowledged before. */
    boolean hasCaughtUp(Node node);
}
