package dev.faultline.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.tls.ClientTls;
import dev.faultline.harness.tls.certificate.CertificateAuthority;
import dev.faultline.harness.tls.certificate.HasCertificates;
import dev.faultline.harness.tls.certificate.IssuedCertificate;
import dev.faultline.harness.tls.certificate.NodeCertificates;
import dev.faultline.harness.tls.certificate.StartTlsPreamble;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/** Puts issued certificates into the containers of a Compose file, and replaces those of its nodes. */
final class CertificateInstaller implements HasCertificates, NodeCertificates {

    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(20);

    /** Health checks and reload commands connect to these. */
    private static final List<String> LOCAL = List.of("localhost", "127.0.0.1");

    private final CertificateSettings settings;
    private final ServicePlacement places;
    private final ClientTls client;
    private final Map<Node, Container> containers = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param addresses the node's addresses, which are known before it starts; empty for other containers */
    private record Container(
            DockerClient engine, String id, String name, Service service, HostSettings host, List<String> addresses) {}

    CertificateInstaller(CertificateSettings settings, ServicePlacement places) {
        this.settings = settings;
        this.places = places;
        this.client = settings.authority().client("");
    }

    /** Copies the files into a node's container before its first start. */
    void fill(DockerClient engine, String id, Node node) {
        String name = places.member(node.name()).name();
        Container container =
                new Container(engine, id, name, places.on(node), places.host(node.name()), List.of(node.address()));
        containers.put(node, container);
        fill(container);
    }

    /** Copies the files into a container that is not a node's. */
    void fill(DockerClient engine, String id, AuxiliaryContainer auxiliary) {
        fill(new Container(engine, id, auxiliary.name(), auxiliary.service(), auxiliary.host(), List.of()));
    }

    private void fill(Container container) {
        if (settings.files(container.service()).isPresent()) {
            install(container, Clock.system().wall().plus(CertificateAuthority.VALIDITY));
        }
    }

    @Override
    public IssuedCertificate install(Node node, Cluster cluster, Instant notAfter) {
        return install(Objects.requireNonNull(containers.get(node)), notAfter);
    }

    private IssuedCertificate install(Container container, Instant notAfter) {
        CertificateEntry files = settings.files(container.service()).orElseThrow();
        HostSettings host = container.host();
        List<String> names = Stream.of(
                        host.aliases(), List.of(host.hostname()), container.addresses(), LOCAL, files.names())
                .flatMap(List::stream)
                .toList();
        IssuedCertificate issued = settings.authority().issue(container.name(), names, notAfter);
        try {
            container
                    .engine()
                    .copyArchiveToContainerCmd(container.id())
                    .withTarInputStream(new ByteArrayInputStream(files.archive(settings.authority(), issued)))
                    .withRemotePath("/")
                    .exec();
        } catch (DockerException e) {
            throw new ProviderException(
                    ComposeFile.SECTION + ".certificates: the files cannot be written in the container of "
                            + container.name() + "; choose paths that are not read-only: "
                            + Excerpts.line(String.valueOf(e.getMessage())),
                    e);
        }
        return issued;
    }

    @Override
    public void reload(Node node, Cluster cluster) {
        List<String> command = files(node.name()).orElseThrow().reload().command();
        if (!command.isEmpty()) {
            Shell.Result result = Guests.of(cluster).exec(node, RELOAD_TIMEOUT, command);
            if (!result.ok()) {
                throw new IllegalStateException(
                        ComposeFile.SECTION + ".certificates.reload on " + node + " " + result.summary(RELOAD_TIMEOUT));
            }
        }
    }

    @Override
    public Optional<String> reloadSignal(String node) {
        return files(node).flatMap(files -> files.reload().signal());
    }

    @Override
    public boolean needsRestart(String node) {
        return files(node).filter(files -> files.reload().restart()).isPresent();
    }

    @Override
    public List<Integer> ports(String node) {
        List<Integer> own = CertificateSettings.all(places.member(node).ports()).toList();
        return files(node).stream()
                .flatMap(files -> files.ports().isEmpty()
                        ? own.stream().limit(1)
                        : own.stream().filter(files.ports()::contains))
                .toList();
    }

    @Override
    public StartTlsPreamble preamble(String node) {
        return files(node).orElseThrow().preamble();
    }

    private Optional<CertificateEntry> files(String node) {
        return settings.files(places.on(node));
    }

    @Override
    public ClientTls client() {
        return client;
    }

    @Override
    public NodeCertificates certificates() {
        return this;
    }
}
