package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.docker.GuestCheck;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.image.LeaderFinder;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.tls.ClientTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks each node whether it leads: by a command in its container, which exits with code 0 on the leader, or by a URL, which answers with
 * success and contains a string. On Kubernetes, a label of its pod can say so too.
 */
final class LeaderProbe implements LeaderFinder {
    static final String LABEL = "label";

    private static final Pattern PLACE = Pattern.compile("\\{host}:(?:(\\d{1,5})|\\{port})");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final List<String> command;
    private final String url;
    private final String holds;
    private final Optional<Duration> timeout;
    private final Optional<ClientTls> tls;
    private final Map<String, HttpClient> byServerName = new ConcurrentHashMap<>();
    private final LeaderProbeTimeout derived = new LeaderProbeTimeout();
    private final Clock clock = Clock.system();

    /**
     * The outcome of one probe.
     *
     * @param summary what the probe did, for error messages
     * @param took empty if the node did not answer
     */
    private record Answer(boolean leads, String summary, Optional<Duration> took) {}

    /**
     * Creates a probe that uses a command, a URL or, if both are empty, a pod's label.
     *
     * @param holds the leader's label, or a string that the leader's response must contain; empty to accept any
     * @param timeout the user's limit for one probe
     * @param tls present for an https URL
     */
    private LeaderProbe(
            List<String> command, String url, String holds, Optional<Duration> timeout, Optional<ClientTls> tls) {
        this.command = command;
        this.url = url;
        this.holds = holds;
        this.timeout = timeout;
        this.tls = tls;
    }

    static LeaderProbe of(Setting leader, Optional<Duration> timeout, Optional<ClientTls> tls) {
        if (!leader.hasEntries()) {
            List<String> words = leader.isText() ? List.of("/bin/sh", "-c", leader.text()) : leader.texts();
            if (words.isEmpty()) {
                throw leader.wrong("must be a command, not an empty list");
            }
            return new LeaderProbe(words, "", "", timeout, Optional.empty());
        }
        Optional<Setting> label = leader.get(LABEL);
        leader.allow(List.of("url", "holds", LABEL));
        if (label.isPresent()) {
            leader.refuse(List.of("url", "holds"), "give either a URL or a label");
            if (!label.get().text().matches("[\\w./-]+=[\\w.-]*")) {
                throw label.get()
                        .wrong("must be a label with its value, such as role=primary, not \""
                                + label.get().text() + "\"");
            }
            return new LeaderProbe(List.of(), "", label.get().text(), timeout, Optional.empty());
        }
        Setting url = leader.need("url");
        if (!url.text().matches("https?://\\{host}:(\\d{1,5}|\\{port})(/\\S*)?")) {
            throw url.wrong("must be a URL such as http://{host}:8008/leader, not \"" + url.text() + "\"");
        }
        boolean secure = url.text().startsWith("https");
        if (secure && tls.isEmpty()) {
            throw url.wrong("https needs " + ComposeFile.SECTION + ".tls, which says whom to trust");
        }
        String holds = leader.get("holds", Setting::text).orElse("");
        return new LeaderProbe(List.of(), url.text(), holds, timeout, tls.filter(any -> secure));
    }

    /** The port that the URL names as a number. */
    Optional<Integer> port() {
        return Optional.of(PLACE.matcher(url))
                .filter(Matcher::find)
                .map(place -> place.group(1))
                .map(Integer::valueOf);
    }

    @Override
    public boolean startsPrograms() {
        return !command.isEmpty();
    }

    @Override
    public Optional<Node> leader(Cluster cluster) throws IOException {
        return leader(cluster, cluster.nodes());
    }

    /**
     * The one node that says it leads. When several do, some are out of date, and the probe cannot know which.
     *
     * @throws IOException with the answers of all nodes, unless exactly one leads
     */
    @Override
    public Optional<Node> leader(Cluster cluster, List<Node> nodes) throws IOException {
        Duration limit = timeout.orElseGet(() -> derived.next(healthTimeout(cluster, nodes)));
        List<Answer> answers = cluster.map(nodes, node -> query(node, cluster, limit));
        List<Node> leaders = nodes.stream()
                .filter(node -> answers.get(nodes.indexOf(node)).leads())
                .toList();
        derived.observe(
                answers.stream().flatMap(answer -> answer.took().stream()).toList(), leaders.size() == 1);
        if (leaders.size() == 1) {
            return Optional.of(leaders.get(0));
        }
        Map<Node, String> summaries = new LinkedHashMap<>();
        nodes.forEach(
                node -> summaries.put(node, answers.get(nodes.indexOf(node)).summary()));
        throw new IOException(Excerpts.byNode(summaries));
    }

    private static Duration healthTimeout(Cluster cluster, List<Node> nodes) {
        if (!(cluster instanceof Guests guests)) {
            return Duration.ZERO;
        }
        return nodes.stream()
                .flatMap(node -> guests.check(node).stream())
                .map(GuestCheck::timeout)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private Answer query(Node node, Cluster cluster, Duration limit) {
        if (command.isEmpty() && url.isEmpty()) {
            String[] label = holds.split("=", -1);
            boolean leads = label[1].equals(
                    ((ForeignServices.Labelled) cluster).labels(node).get(label[0]));
            return new Answer(leads, "its pod " + (leads ? "has" : "lacks") + " the label " + holds, Optional.empty());
        }
        String probe = command.isEmpty() ? "GET " + url : "the leader command";
        try {
            return command.isEmpty() ? get(node, limit) : run(node, cluster, limit);
        } catch (HttpTimeoutException e) {
            return late(probe + " got no answer within " + Excerpts.seconds(limit));
        } catch (IOException | RuntimeException e) {
            return new Answer(false, probe + " failed: " + Excerpts.line(e.toString()), Optional.empty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer(false, probe + " was interrupted", Optional.empty());
        }
    }

    private Answer run(Node node, Cluster cluster, Duration limit) {
        long began = clock.nanos();
        Shell.Result result = Guests.of(cluster).exec(node, limit, command);
        String summary = "the leader command " + result.summary(limit);
        return result.timedOut() ? late(summary) : new Answer(result.ok(), summary, since(began));
    }

    private Answer get(Node node, Duration limit) throws IOException, InterruptedException {
        long began = clock.nanos();
        int port = port().or(node::clientPort).orElseThrow(() -> new IOException("the service has no port"));
        String filled = PLACE.matcher(url).replaceAll(Matcher.quoteReplacement(node.endpoint(port)));
        HttpResponse<String> answer = http(node)
                .send(
                        HttpRequest.newBuilder(URI.create(filled))
                                .timeout(limit)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        boolean success = answer.statusCode() / 100 == 2;
        boolean leads = success && answer.body().contains(holds);
        String summary = "GET " + url + " returned status " + answer.statusCode()
                + (success && !leads ? " without \"" + holds + "\"" : "");
        return new Answer(leads, summary, since(began));
    }

    private HttpClient http(Node node) {
        return tls.map(settings -> byServerName.computeIfAbsent(
                        settings.serverName(node),
                        name -> HttpClient.newBuilder()
                                .version(HttpClient.Version.HTTP_1_1)
                                .sslContext(settings.context(node))
                                .build()))
                .orElse(HTTP);
    }

    private static Answer late(String summary) {
        return new Answer(false, summary + "; see " + ComposeFile.SECTION + ".leader-timeout", Optional.empty());
    }

    private Optional<Duration> since(long began) {
        return Optional.of(Duration.ofNanos(clock.nanos() - began));
    }
}
