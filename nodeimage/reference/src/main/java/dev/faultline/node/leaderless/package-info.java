/**
 * The leaderless cluster. {@code LeaderlessNode} assembles a node from the parts in these packages, whose classes cite
 * the sections of their papers:
 *
 * <pre>
 * replicas  ring, quorums, read repair, hinted handoff   DeCandia et al., Dynamo (2007), 4.2 to 4.6 and 4.9
 * repair    Merkle trees, tombstones                     Dynamo, 4.7; Demers et al., Epidemic algorithms (1987)
 * datum     counters, registers, sets, siblings          Shapiro et al., CRDTs (2011); Preguica et al. (2010)
 * gossip    membership, failure detectors                Das et al., SWIM (2002); Hayashibara et al. (2004)
 * paxos     registers and the log                        Rystsov, CASPaxos (2018); Lamport (2001); Charapko et al. (2019)
 * takeover  tasks, with rendezvous hashing               Thaler and Ravishankar (1998)
 * </pre>
 *
 * A change of the membership needs a majority. The initial members are the Paxos acceptors forever. One that rejoins with
 * an empty disk votes again only after it has fetched the state of all the others ({@code paxos.AcceptorRecovery}).
 *
 * <p>A tombstone is kept until every member has confirmed it, and then for {@code grace-millis}. An evicted node is not
 * waited for, and therefore discards its values when it rejoins.
 */
@NullMarked
package dev.faultline.node.leaderless;

import org.jspecify.annotations.NullMarked;
