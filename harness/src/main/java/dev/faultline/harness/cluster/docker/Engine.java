package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.internal.TestcontainersVersionHint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.LocalDirectorySSLConfig;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * The connection to the Docker daemon that the {@code docker} command uses. Faultline searches for a daemon only if
 * that command is missing.
 *
 * <p>Faultline uses Testcontainers only for the connection, not for starting containers. Testcontainers removes its
 * containers either through Ryuk, ten seconds after the JVM exits, or in a shutdown hook, just when an interrupted run
 * is still healing faults and collecting logs. Both select containers by Testcontainers' labels and by registered
 * labels. Faultline's containers have neither, and are removed by their run or by the next {@link Sweep}.
 */
final class Engine {
    /** The system property from which docker-java reads the API version. */
    private static final String API_VERSION = "api.version";

    /** The newest version that docker-java was written for. Later ones remove fields from the replies. */
    private static final int API_MINOR_PREFERRED = 44;

    private static @Nullable DockerClient client;

    private Engine() {}

    /**
     * The client for the engine that answers.
     *
     * @throws ProviderException when none does
     */
    static synchronized DockerClient client() {
        if (client == null) {
            client = connect(candidates());
        }
        return client;
    }

    static List<EngineAddress> candidates() {
        return DockerCliEndpoint.of("docker")
                .map(endpoint -> List.of(endpoint.address()))
                .orElseGet(() -> EngineAddress.candidates(
                        TestcontainersConfiguration.getInstance().getEnvVarOrUserProperty("docker.host", ""),
                        System.getenv()));
    }

    /**
     * One line that explains why this daemon cannot run clusters; empty if it can.
     *
     * @param forced the access mode that the user has configured, if any
     */
    static Optional<String> refusal(DockerCliEndpoint endpoint, Optional<NodeAccessMode> forced) {
        EngineAddress address = endpoint.address();
        String where = "the docker command connects to " + endpoint;
        if (!address.isSocket()) {
            return Optional.of(where + ", and Faultline can only use an engine at unix:// or tcp://: choose another"
                    + " context, or set DOCKER_HOST");
        }
        if (!address.isOnThisMachine() && !forced.equals(Optional.of(NodeAccessMode.ADDRESSES))) {
            return Optional.of(where
                    + ", which is another machine, where nodes cannot be reached from here: run Faultline"
                    + " there, or set " + NodeAccessMode.VARIABLE + "=addresses if there is a route to its containers");
        }
        return Optional.empty();
    }

    static DockerClient connect(List<EngineAddress> candidates) {
        try {
            DockerClient connected = DockerClientProviderStrategy.getClientForConfig(transport(candidates));
            connected.pingCmd().exec();
            return connected;
        } catch (DockerException | IllegalStateException e) {
            throw noEngine(candidates, e);
        } catch (NoClassDefFoundError | IncompatibleClassChangeError e) {
            throw new ProviderException(TestcontainersVersionHint.mismatch(String.valueOf(e.getMessage())), e);
        }
    }

    /** With TLS, only the client library can contact the daemon, so the library chooses the API version. */
    private static TransportConfig transport(List<EngineAddress> candidates) {
        for (EngineAddress candidate : candidates) {
            if (candidate.keys().isPresent()) {
                return TransportConfig.builder()
                        .dockerHost(candidate.uri())
                        .sslConfig(new LocalDirectorySSLConfig(
                                candidate.keys().get().toString()))
                        .build();
            }
            Optional<String> version = candidate.apiVersion();
            if (version.isPresent()) {
                if (System.getProperty(API_VERSION) == null) {
                    System.setProperty(API_VERSION, negotiate(version.get(), candidate.minApiVersion()));
                }
                return TransportConfig.builder().dockerHost(candidate.uri()).build();
            }
        }
        throw noEngine(candidates, null);
    }

    /** The version in the daemon's range that is closest to the preferred one. */
    static String negotiate(String newest, Optional<String> oldest) {
        int accepted = Math.max(API_MINOR_PREFERRED, oldest.map(Engine::minor).orElse(0));
        return "1." + Math.min(minor(newest), accepted);
    }

    private static int minor(String version) {
        return Integer.parseInt(version.substring(version.indexOf('.') + 1));
    }

    private static ProviderException noEngine(List<EngineAddress> candidates, @Nullable Throwable cause) {
        String places = candidates.stream().map(EngineAddress::toString).collect(Collectors.joining(", "));
        return new ProviderException(
                "no Docker engine answers at " + places + ": start one, or set DOCKER_HOST to its address", cause);
    }
}
