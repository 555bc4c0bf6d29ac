package dev.faultline.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.ExecCreateCmd;
import dev.faultline.compose.service.ProcessSettings;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.cluster.container.NamedImage;
import dev.faultline.harness.cluster.docker.Neighbour;
import dev.faultline.harness.drill.assertions.AssertionOutputContainer;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A container of a service that is not a node.
 *
 * @param replica which of its containers, from 1
 */
record AuxiliaryContainer(Service service, String project, int replica, Optional<CertificateInstaller> certificates)
        implements Neighbour, NamedImage {

    @Override
    public String name() {
        return ServicePlacement.container(service, replica);
    }

    @Override
    public String image() {
        return service.image().ready();
    }

    @Override
    public String imageName() {
        return service.image().name();
    }

    @Override
    public HostSettings host() {
        return ServicePlacement.host(project, service, replica);
    }

    Auxiliary described() {
        return new Auxiliary(service.name(), name(), this::image, host(), service.ports());
    }

    @Override
    public void configure(CreateContainerCmd command, Cluster cluster) {
        service.configure(command, cluster, "");
        if (service.asserts()) {
            AssertionOutputContainer.attach(command, cluster, service.name(), name());
        }
    }

    @Override
    public void fill(DockerClient client, String container) {
        service.mounts().fill(client, container);
        certificates.ifPresent(issued -> issued.fill(client, container, this));
    }

    @Override
    public List<UnaryOperator<ExecCreateCmd>> postStart() {
        return ProcessSettings.postStart(service.at());
    }
}
