package dev.faultline.systems.spark;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.WindowSums;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Killable;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.Pausable;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.systems.kafka.Kafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * A streaming pipeline. Every node runs Kafka. The first node also runs a Spark Structured Streaming job, and the
 * second runs Redis, with a synced log, and a web page that shows the sums. Only Kafka fails over. While another stage
 * is down, the sums lag or are unavailable.
 */
public final class Pipeline implements SystemUnderTest, Killable, Pausable, WindowSums.Offered {
    private static final Option CHECKPOINT = Option.oneOf(
            "checkpoint",
            "none (Spark's default): a restarted job has no state and starts at the end of the log",
            "disk",
            "none");
    private static final Option SINK = Option.oneOf(
            "sink",
            "set: the job writes totals to Redis, so a repeated batch is harmless;"
                    + " add: it adds each batch's sums, so a repeated batch counts twice",
            "set",
            "add");
    private static final Option WATERMARK = Option.number(
            "watermark",
            "how many seconds behind the newest event Spark closes a window; it drops events that arrive later",
            3600,
            0);

    private static final int PAGE_PORT = 8080;
    private static final int REDIS_PORT = 6379;
    private static final String DATA = "/var/lib/faultline/pipeline";
    private static final String LOG = "/var/log/faultline/pipeline.log";
    private static final Duration LAG_MAX = Duration.ofSeconds(5);

    private final Kafka kafka = new Kafka();
    private final Options safeKafka = Options.resolve(kafka.options(), Map.of());

    /** Maps a node's address to its cluster's page of sums, because a client is given only one node. */
    private final Map<String, JsonEndpoint> pages = new ConcurrentHashMap<>();

    @Override
    public List<Option> options() {
        return List.of(CHECKPOINT, SINK, WATERMARK);
    }

    @Override
    public void requireConsistent(Options options) {
        if (options.get(SINK.name()).equals("add")
                && !options.get(WATERMARK.name()).equals(WATERMARK.preset())) {
            throw new IllegalArgumentException(
                    "watermark: requires sink=set, because Spark keeps no windows for sink=add");
        }
        if (options.number(WATERMARK.name()) > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("watermark: must be 0 to " + Integer.MAX_VALUE);
        }
    }

    /** The job is a client of Kafka and of Redis, on a node. */
    @Override
    public Ports ports() {
        List<Integer> peer = new ArrayList<>(kafka.ports().peer());
        peer.addAll(List.of(brokerPort(), REDIS_PORT));
        return new Ports(List.of(brokerPort(), PAGE_PORT), peer);
    }

    private int brokerPort() {
        return kafka.ports().client().get(0);
    }

    @Override
    public NodeRange nodes() {
        return kafka.nodes();
    }

    @Override
    public Optional<String> image() {
        return Optional.of("pipeline");
    }

    @Override
    public String version(Node node) {
        return "of Kafka " + kafka.version(node) + " and Spark " + Spark.versionIn(node, "/opt/pipeline/lib");
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {
        Node shows = cluster.nodes().get(1);
        pages.put(node.address(), new JsonEndpoint(shows, PAGE_PORT, "/sums"));
        String brokers = SparkSettings.servers(cluster.nodes(), brokerPort());
        Map<String, String> programs = new HashMap<>();
        programs.put(
                "kafka",
                String.join(" ", kafka.prepare(node, cluster, safeKafka, fresh)) + " >> "
                        + kafka.logs().get(0) + " 2>&1");
        if (node.equals(cluster.nodes().get(0))) {
            programs.put("job", job(brokers, shows, options));
        } else if (node.equals(shows)) {
            node.shell().exec("mkdir", "-p", DATA).orThrow();
            programs.put(
                    "redis",
                    "redis-server --protected-mode no --save '' --appendonly yes --appendfsync always --dir " + DATA);
            programs.put(
                    "page",
                    "java @/opt/pipeline/page/java.options dev.faultline.images.pipeline.page.Page " + brokers + " "
                            + PAGE_PORT);
        }
        ProcessSupervisor.start(node, LOG, programs);
    }

    private static String job(String brokers, Node redis, Options options) {
        return String.join(
                " ",
                "SPARK_LOCAL_IP=127.0.0.1 java @/opt/pipeline/job/java.options dev.faultline.images.pipeline.job.WindowSums",
                brokers,
                redis.address() + ":" + REDIS_PORT,
                options.get(CHECKPOINT.name()).equals("none") ? "none" : DATA,
                options.get(SINK.name()),
                Long.toString(options.number(WATERMARK.name())),
                Integer.toString(WindowSums.WIDTH_SECONDS));
    }

    @Override
    public Optional<Duration> usualFaultHold() {
        return kafka.usualFaultHold();
    }

    /** Records pile up in Kafka while Spark restarts, and the query must catch up afterwards. */
    @Override
    public OptionalDouble usualRate() {
        return OptionalDouble.of(20);
    }

    @Override
    public Optional<Duration> usualOpTimeout() {
        return Optional.of(Duration.ofSeconds(5));
    }

    @Override
    public Optional<Duration> usualRecoveryTime() {
        return Optional.of(Duration.ofMinutes(5));
    }

    @Override
    public Duration startsWithin() {
        return kafka.startsWithin();
    }

    @Override
    public void onceUp(Cluster cluster, Options options) {
        LoggerFactory.getLogger(Pipeline.class)
                .info("the page is at {}", new JsonEndpoint(cluster.nodes().get(1), PAGE_PORT, "/"));
    }

    @Override
    public boolean ready(Node node) {
        return kafka.ready(node);
    }

    @Override
    public Optional<Process> process(Node node) {
        return ProcessSupervisor.process(node);
    }

    @Override
    public List<Process> others(Node node, Process first) {
        return ProcessSupervisor.others(node, first);
    }

    @Override
    public String recoveryCriterion() {
        return "all Kafka replicas are in sync or caught up, and the web page lags by at most " + LAG_MAX.toSeconds()
                + " s";
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration timeout) {
        return lagging(page(cluster.nodes().get(0)), timeout).or(() -> kafka.recovered(cluster, timeout));
    }

    static Optional<String> lagging(JsonEndpoint page, Duration timeout) {
        try {
            Long lag = PipelineClient.shownBy(page, timeout).lagMillis();
            if (lag == null) {
                return Optional.of("the sums have not caught up since the web page started");
            }
            return lag > LAG_MAX.toMillis()
                    ? Optional.of("the web page is behind by " + lag + " ms")
                    : Optional.empty();
        } catch (DefiniteFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private JsonEndpoint page(Node node) {
        return Objects.requireNonNull(pages.get(node.address()), "the pipeline was not started");
    }

    @Override
    public List<String> logs() {
        return List.of(LOG, kafka.logs().get(0));
    }

    @Override
    public WindowSums windowSums(Node node, Options options, Duration timeout) {
        return new PipelineClient(kafka.messageLogs(node, safeKafka, timeout), page(node), timeout);
    }
}
