package dev.faultline.kubernetes.internal.safety;

import dev.faultline.harness.option.Words;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the cluster, by the context that the user has named and by nothing else. The client library would fall back to the
 * current context if the name is misspelled, and to the surrounding cluster if the context has no server.
 */
public final class Contexts {
    private static final String OPTION = "--context";

    private Contexts() {}

    /**
     * The client's configuration for a context. It contacts no server.
     *
     * @param kubeconfig the file; if empty, the files that {@code KUBECONFIG} lists, or else {@code ~/.kube/config}
     * @throws IllegalArgumentException in one line if no context is named or the files do not define it
     */
    public static Config config(Optional<Path> kubeconfig, Optional<String> context) {
        String name = context.filter(word -> !word.isBlank())
                .orElseThrow(() -> new IllegalArgumentException(OPTION
                        + ": is required, because Faultline never uses the current context; kubectl config get-contexts"
                        + " lists the names"));
        List<io.fabric8.kubernetes.api.model.Config> files =
                paths(kubeconfig).stream().map(Contexts::read).toList();
        List<NamedContext> known = files.stream()
                .flatMap(file -> file.getContexts().stream())
                .filter(each -> each.getName() != null && each.getContext() != null)
                .toList();
        String cluster = known.stream()
                .filter(each -> name.equals(each.getName()))
                .findFirst()
                .orElseThrow(() -> Words.unknown(
                        OPTION,
                        "context",
                        name,
                        known.stream().map(NamedContext::getName).toList()))
                .getContext()
                .getCluster();
        boolean hasServer = files.stream()
                .flatMap(file -> file.getClusters().stream())
                .filter(each -> each.getCluster() != null && cluster != null && cluster.equals(each.getName()))
                .findFirst()
                .map(each -> each.getCluster().getServer())
                .filter(server -> !server.isBlank())
                .isPresent();
        if (!hasServer) {
            throw new IllegalArgumentException(
                    OPTION + ": the kubeconfig has no server for the cluster of the context " + name);
        }
        Config config = Config.empty();
        KubeConfigUtils.merge(config, name, files.toArray(io.fabric8.kubernetes.api.model.Config[]::new));
        return config;
    }

    private static List<Path> paths(Optional<Path> given) {
        List<Path> listed = given.map(List::of)
                .orElseGet(() ->
                        Config.getKubeconfigFilenames().stream().map(Path::of).toList());
        List<Path> found = listed.stream().filter(Files::isRegularFile).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("--kubeconfig: there is no file "
                    + String.join(" or ", listed.stream().map(Path::toString).toList()));
        }
        return found;
    }

    private static io.fabric8.kubernetes.api.model.Config read(Path path) {
        File file = path.toAbsolutePath().toFile();
        try {
            return KubeConfigUtils.parseConfig(file);
        } catch (RuntimeException e) {
            // The parser's message quotes the file, which holds credentials.
            throw new IllegalArgumentException("--kubeconfig: " + path + " is not a valid kubeconfig file");
        }
    }
}
