package dev.faultline.compose;

import dev.faultline.compose.service.Environment;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.ContainerReplacer;
import dev.faultline.harness.cluster.docker.EngineContainer;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.support.Digests;
import dev.faultline.harness.support.log.LogLineClassifier;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import dev.faultline.harness.system.version.ContainerProof;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The place of one replica of a Compose service.
 *
 * @param replica from 1
 */
record ContainerPlace(Cluster cluster, ClusterVersions state, String service, int replica, Optional<Node> node)
        implements DeployedContainer {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerPlace.class);
    private static final int DIGEST_BYTES = 6;

    @Override
    public String name() {
        return ServicePlacement.container(service, replica);
    }

    @Override
    public StackVersion version() {
        return state.of(name(), service);
    }

    @Override
    public boolean exists() {
        return declared(version()).isPresent();
    }

    /** A test may have more nodes than the file has replicas. */
    private Optional<Service> declared(StackVersion version) {
        return state.plan()
                .versions()
                .service(service, version)
                .filter(found -> node.isPresent() || replica <= found.replicas());
    }

    private Service required() {
        return declared(version())
                .orElseThrow(() -> new IllegalStateException("the " + version().word() + " version has no " + name()));
    }

    private AuxiliaryContainer neighbour(Service declared) {
        return state.setupStarter().auxiliary(declared, replica);
    }

    private Service inAnyVersion() {
        return declared(StackVersion.NEW).or(() -> declared(StackVersion.OLD)).orElseThrow();
    }

    @Override
    public Optional<Auxiliary> auxiliary() {
        return node.isPresent()
                ? Optional.empty()
                : Optional.of(neighbour(inAnyVersion()).described());
    }

    private ContainerReplacer replacer() {
        return Guests.of(cluster).replacer();
    }

    /** The last container that was created here, even if the present version lacks the service. */
    private Optional<EngineContainer> last() {
        return node.isPresent() ? replacer().container(node.get()) : replacer().container(neighbour(inAnyVersion()));
    }

    private Optional<EngineContainer> present() {
        return last().filter(any -> exists());
    }

    @Override
    public void replace(StackVersion version) {
        Optional<EngineContainer> before = present();
        if (before.filter(EngineContainer::isRunning).isPresent()) {
            throw new IllegalStateException(name() + " cannot be replaced while it runs");
        }
        declared(version).ifPresent(next -> {
            if (node.isPresent()) {
                replacer()
                        .replace(node.get(), state.plan().starter(version).on(node.get()), ContainerReplacer.Data.KEPT);
            } else {
                replacer().replace(neighbour(next));
            }
            before.ifPresent(old -> next.mounts()
                    .writableFilesSharedWith(required().mounts())
                    .forEach(path -> last().orElseThrow().copyFrom(old, path)));
        });
        record(version);
    }

    void record(StackVersion version) {
        state.set(service, replica, node.map(Node::name).orElse(null), version);
    }

    @Override
    public void start() {
        Service declared = required();
        if (present().filter(EngineContainer::isRunning).isPresent()) {
            return;
        }
        state.stopped().remove(name());
        if (node.isPresent()) {
            Guests.of(cluster).start(node.get(), state.starterOf(node.get()).on(node.get()));
            return;
        }
        if (present().isEmpty()) {
            replacer().replace(neighbour(declared));
        }
        replacer().startPresent(neighbour(declared));
    }

    @Override
    public void stop() {
        end(EngineContainer::stop);
    }

    @Override
    public void kill() {
        end(EngineContainer::kill);
    }

    private void end(Consumer<EngineContainer> how) {
        present().filter(EngineContainer::isRunning).ifPresent(container -> {
            state.stopped().add(name());
            how.accept(container);
        });
    }

    /** A job that no service waits for cannot be told from a server, so any container that is no node may have completed by itself. */
    @Override
    public boolean isReady() {
        if (present().filter(EngineContainer::isRunning).isEmpty()) {
            return node.isEmpty()
                    && !state.stopped().contains(name())
                    && exitCode().equals(OptionalInt.of(0));
        }
        try {
            return node.isPresent()
                    ? state.setupStarter()
                            .setup()
                            .readiness()
                            .failure(node.get())
                            .isEmpty()
                    : !state.isJob(service)
                            && Guests.of(cluster)
                                    .checkFailure(neighbour(required()))
                                    .isEmpty();
        } catch (Exception e) {
            LOG.debug("the readiness of {} could not be checked", name(), e);
            return false;
        }
    }

    @Override
    public OptionalInt exitCode() {
        return present().map(EngineContainer::exitCode).orElseGet(OptionalInt::empty);
    }

    @Override
    public List<String> lastLines() {
        return present()
                .map(container -> container.linesSinceStart(LogLineClassifier.LINES_SEARCHED))
                .orElse(List.of());
    }

    @Override
    public Optional<ContainerProof> proof() {
        return present().map(container -> {
            // A digest of a weak password could be reversed.
            String settings = Secrets.mask(String.join("\n", container.settings()));
            byte[] digest = Digests.sha256().digest(settings.getBytes(StandardCharsets.UTF_8));
            return new ContainerProof(
                    container.id(),
                    container.imageId(),
                    HexFormat.of().formatHex(digest, 0, DIGEST_BYTES),
                    mismatch(container));
        });
    }

    private Optional<String> mismatch(EngineContainer container) {
        Service declared = required();
        if (!bare(container.imageId()).equals(bare(declared.image().ready()))) {
            return Optional.of(name() + " has the image " + container.imageId() + " instead of "
                    + declared.image().name());
        }
        List<String> variables = container.variables();
        Map<String, String> ofRebuild = node.map(replacer()::rebuiltWith).orElse(Map.of());
        return Environment.variables(declared.at()).entrySet().stream()
                .filter(variable -> !ofRebuild.containsKey(variable.getKey()))
                .filter(variable -> !variables.contains(variable.getKey() + "=" + variable.getValue()))
                .map(variable -> name() + " lacks the " + version().word() + " version's value of " + variable.getKey())
                .findFirst();
    }

    /** Podman leaves out the algorithm in some of its replies. */
    private static String bare(String imageId) {
        return imageId.replaceFirst("^sha256:", "");
    }
}
