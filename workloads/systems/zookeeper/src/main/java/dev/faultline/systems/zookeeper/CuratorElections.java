package dev.faultline.systems.zookeeper;

import static dev.faultline.systems.zookeeper.CuratorSession.sequence;

import dev.faultline.harness.client.LeaderElections;
import dev.faultline.systems.fencing.FencedResource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * Leader election with Curator's {@link LeaderLatch}. An epoch is the sequence number of its leader's znode. Each
 * candidate has a second ephemeral znode, and a leader announces itself with a third. The names carry all information,
 * so a watcher needs no request, which would extend its session.
 */
final class CuratorElections implements LeaderElections {
    private static final String WATCHED = "/election-watched";
    private static final String CANDIDATE = "candidate-";
    private static final String LEADER = WATCHED + "/leader-";

    private final LockHolderSessions sessions;
    private final FencedNode plan;
    private @Nullable Candidacy candidacy;

    private record Candidacy(long number, CuratorSession session, LeaderLatch latch, Listener listener)
            implements LeaderLatchListener {
        long epoch() {
            return sequence(latch.getLastPathIsLeader());
        }

        @Override
        public void isLeader() {
            listener.elected(epoch());
        }

        @Override
        public void notLeader() {
            // The next heartbeat reports the loss of leadership.
        }
    }

    CuratorElections(ZooKeeperEndpoint endpoint, Duration timeout) throws Exception {
        this.sessions = new LockHolderSessions(endpoint, timeout);
        this.plan = sessions.resource("/election-plan");
    }

    @Override
    public long join(Duration length, Listener listener) throws Exception {
        candidacy = null;
        sessions.endLease();
        CuratorSession session = sessions.leased(length);
        CuratorFramework curator = session.curator();
        Watcher watcher = event -> dispatch(event, listener);
        curator.watchers()
                .add()
                .withMode(AddWatchMode.PERSISTENT_RECURSIVE)
                .usingWatcher(watcher)
                .forPath(session.folder(WATCHED));
        long number = sequence(
                curator.create().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath(WATCHED + "/" + CANDIDATE));
        LeaderLatch latch = new LeaderLatch(curator, session.folder("/election-line"), Long.toString(number));
        candidacy = new Candidacy(number, session, latch, listener);
        latch.addListener(candidacy);
        latch.start();
        return number;
    }

    private static void dispatch(WatchedEvent event, Listener listener) {
        if (event.getType() == EventType.NodeDeleted && event.getPath().contains(CANDIDATE)) {
            listener.gone(sequence(event.getPath()));
        } else if (event.getType() == EventType.NodeCreated && event.getPath().startsWith(LEADER)) {
            listener.announced(Long.parseLong(event.getPath().substring(LEADER.length())));
        }
    }

    /** Only the latch decides whether this candidate leads. The quorum confirms only that the session is alive. */
    @Override
    public @Nullable Standing heartbeat() throws Exception {
        Candidacy own = candidacy;
        if (own == null || own.session().isOver()) {
            return null;
        }
        own.session().requireConnected();
        Long epoch = own.latch().hasLeadership() ? own.epoch() : null;
        own.session().catchUp();
        List<Long> candidates = own.session().curator().getChildren().forPath(WATCHED).stream()
                .filter(name -> name.startsWith(CANDIDATE))
                .map(CuratorSession::sequence)
                .toList();
        return candidates.contains(own.number()) ? new Standing(own.number(), epoch, candidates) : null;
    }

    @Override
    public void announce(long epoch) throws Exception {
        CuratorSession session =
                Objects.requireNonNull(candidacy, "it has not joined").session();
        session.requireConnected();
        session.curator().create().orSetData().withMode(CreateMode.EPHEMERAL).forPath(LEADER + epoch);
    }

    @Override
    public boolean write(long epoch, String text, boolean fenced) throws Exception {
        return plan.write(epoch, text, fenced);
    }

    @Override
    public @Nullable String read() throws Exception {
        return plan.read().map(FencedResource.Stamped::value).orElse(null);
    }

    @Override
    public void close() {
        sessions.close();
    }
}
