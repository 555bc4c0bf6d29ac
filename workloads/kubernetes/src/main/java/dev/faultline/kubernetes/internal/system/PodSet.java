package dev.faultline.kubernetes.internal.system;

import dev.faultline.compose.ForeignServices;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.kubernetes.internal.pods.Controller;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A StatefulSet or Deployment, as far as the settings need it. The container and the labels are those of its pods. */
record PodSet(
        HasMetadata object,
        Controller controller,
        ForeignServices.Outline outline,
        Container main,
        List<String> sidecars,
        Map<String, String> labels) {
    private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

    /** Empty for an object of another kind. */
    static Optional<PodSet> of(HasMetadata object) {
        if (object instanceof StatefulSet set && set.getSpec() != null) {
            int first = Optional.ofNullable(set.getSpec().getOrdinals())
                    .map(ordinals -> ordinals.getStart())
                    .orElse(0);
            return Optional.of(of(
                    object,
                    Controller.Kind.STATEFULSET,
                    set.getSpec().getTemplate(),
                    set.getSpec().getReplicas(),
                    first));
        }
        if (object instanceof Deployment deployment && deployment.getSpec() != null) {
            return Optional.of(of(
                    object,
                    Controller.Kind.DEPLOYMENT,
                    deployment.getSpec().getTemplate(),
                    deployment.getSpec().getReplicas(),
                    1));
        }
        return Optional.empty();
    }

    private static PodSet of(
            HasMetadata object,
            Controller.Kind kind,
            @Nullable PodTemplateSpec template,
            @Nullable Integer replicas,
            int first) {
        String name = object.getMetadata().getName();
        Optional<String> chosen = Optional.ofNullable(template)
                .map(PodTemplateSpec::getMetadata)
                .map(metadata -> metadata.getAnnotations().get(DEFAULT_CONTAINER));
        List<Container> containers = Optional.ofNullable(template)
                .map(PodTemplateSpec::getSpec)
                .map(PodSpec::getContainers)
                .orElse(List.of());
        Container main = containers.stream()
                .filter(container -> container.getName() != null && container.getImage() != null)
                .filter(container -> chosen.map(container.getName()::equals).orElse(true))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--system: " + object.getKind() + " " + name
                        + " has no container " + chosen.orElse("with a name and an image")));
        main.getEnv().stream()
                .filter(variable -> variable.getName() != null && variable.getValue() != null)
                .forEach(variable -> Secrets.addSetting(variable.getName(), variable.getValue()));
        List<String> pods = IntStream.range(first, first + Objects.requireNonNullElse(replicas, 1))
                .mapToObj(number -> name + "-" + number)
                .toList();
        List<Integer> ports = main.getPorts().stream()
                .filter(port -> port.getProtocol() == null || port.getProtocol().equals("TCP"))
                .map(ContainerPort::getContainerPort)
                .filter(Objects::nonNull)
                .toList();
        return new PodSet(
                object,
                new Controller(kind, name, main.getName()),
                new ForeignServices.Outline(name, main.getImage(), pods, ports),
                main,
                containers.stream()
                        .map(Container::getName)
                        .filter(other -> other != null && !other.equals(main.getName()))
                        .toList(),
                Optional.ofNullable(template)
                        .map(PodTemplateSpec::getMetadata)
                        .map(ObjectMeta::getLabels)
                        .orElse(Map.of()));
    }
}
