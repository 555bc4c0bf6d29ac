package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import java.util.Map;
import java.util.Optional;

/** What starts the containers of one version of a stack. */
record StackStarter(
        ComposeFile file, ServicePlacement places, PostStartSetup setup, Optional<CertificateInstaller> certificates) {

    /**
     * @param settings those of any version
     * @param awaited by service, the ports for the readiness check
     */
    static StackStarter of(
            ComposeFile file,
            FaultlineSection settings,
            Map<String, Ports> awaited,
            Optional<CertificateInstaller> certificates) {
        FaultlineSection own = settings.withServicesOf(file);
        ServicePlacement places = new ServicePlacement(file.project().name(), own.nodes(), awaited);
        return new StackStarter(file, places, new PostStartSetup(file, own, places, certificates), certificates);
    }

    ServiceContainer on(Node node) {
        return new ServiceContainer(places.on(node), node, certificates);
    }

    AuxiliaryContainer auxiliary(Service service, int replica) {
        return new AuxiliaryContainer(service, file.project().name(), replica, certificates);
    }
}
