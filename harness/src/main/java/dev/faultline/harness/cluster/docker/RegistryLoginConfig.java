package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.model.AuthConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientConfigDelegate;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.RegistryAuthLocator;

/**
 * Finds the user's login for an image, which the client needs for every pull and every new container.
 *
 * <p>For a name without a registry, Testcontainers would ask the engine that its own search finds. That search knows no
 * Docker contexts, and after one failure it fails for the rest of the JVM's life, even if an engine has started since.
 */
final class RegistryLoginConfig extends DockerClientConfigDelegate {
    RegistryLoginConfig(DockerClientConfig config) {
        super(config);
    }

    @Override
    public AuthConfig effectiveAuthConfig(String image) {
        DockerImageName name = DockerImageName.parse(image);
        if (name.getRegistry().isEmpty()) {
            name = name.withRegistry(AuthConfig.DEFAULT_SERVER_ADDRESS);
        }
        return RegistryAuthLocator.instance().lookupAuthConfig(name, withoutHelpers(image));
    }

    /** The client throws for a name or a file that it cannot parse, but the image may need no login. */
    private AuthConfig withoutHelpers(String image) {
        try {
            return super.effectiveAuthConfig(image);
        } catch (RuntimeException rejected) {
            return new AuthConfig();
        }
    }
}
