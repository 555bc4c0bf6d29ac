package dev.faultline.systems.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.client.Tasks;
import dev.faultline.harness.cluster.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.Stat;

/**
 * The job's tasks in ZooKeeper: {@code /open/ID} until Spark reports the task done, then {@code /closed/ID}, and
 * {@code /effects/ID_NODE_NUMBER} for each effect. ZooKeeper's driver never retries, and none of its errors is a
 * definite failure.
 */
final class ZooKeeperTaskStore implements Tasks {
    private static final int SESSION_MILLIS = 10_000;
    private static final byte[] EMPTY = {};

    private final ZooKeeper client;

    ZooKeeperTaskStore(Node node, Duration timeout) throws IOException, InterruptedException {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, Long.toString(timeout.toMillis()));
        settings.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(64 << 20));
        CountDownLatch connected = new CountDownLatch(1);
        client = new ZooKeeper(
                node.endpoint(SparkSettings.STORE_PORT), SESSION_MILLIS, any -> connected.countDown(), settings);
        try {
            if (!connected.await(timeout.toMillis() / 2, TimeUnit.MILLISECONDS)) {
                throw new IOException("ZooKeeper on " + node + " opens no session");
            }
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    @Override
    public void submit(long id) throws KeeperException, InterruptedException {
        client.create("/open/" + id, EMPTY, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Reads the directories in the order in which a task moves through them, so that no task is missed. */
    @Override
    public Collection<Task> list() throws KeeperException, InterruptedException {
        catchUp();
        return tasks(
                client.getChildren("/open", false),
                client.getChildren("/closed", false),
                client.getChildren("/effects", false));
    }

    /** A task that is not closed is not done, though it has had an effect: it may yet have another. */
    static Collection<Task> tasks(List<String> open, List<String> closed, List<String> effects) {
        Map<String, Task> tasks = new HashMap<>();
        open.forEach(id -> tasks.put(id, new Task(Long.parseLong(id), State.SUBMITTED, 0, null)));
        closed.forEach(id -> tasks.put(id, new Task(Long.parseLong(id), State.DONE, 0, null)));
        effects.stream()
                .map(name -> name.split("_", 3))
                .sorted(Comparator.comparing(parts -> parts[2]))
                .forEach(parts -> tasks.merge(
                        parts[0],
                        new Task(Long.parseLong(parts[0]), State.RUNNING, 1, parts[1]),
                        ZooKeeperTaskStore::oneMore));
        return tasks.values();
    }

    private static Task oneMore(Task known, Task effect) {
        return new Task(
                known.id(),
                known.state() == State.DONE ? State.DONE : State.RUNNING,
                known.effects() + 1,
                effect.node());
    }

    /** The time since the start of the last closed round, by the nodes' clock; empty before the first round. */
    Optional<Duration> sinceLastRound() throws KeeperException, InterruptedException {
        long now = catchUp().getMtime();
        if (client.exists("/round", false) == null) {
            return Optional.empty();
        }
        return Optional.of(
                Duration.ofMillis(now - Long.parseLong(new String(client.getData("/round", false, null), UTF_8))));
    }

    /** A server that answers a write has all that was written before. */
    private Stat catchUp() throws KeeperException, InterruptedException {
        return client.setData("/", EMPTY, -1);
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
