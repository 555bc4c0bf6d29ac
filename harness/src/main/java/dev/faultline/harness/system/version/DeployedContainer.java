package dev.faultline.harness.system.version;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The place of one replica of a service. Its address, its volumes and its log outlive the containers that run there. */
public interface DeployedContainer {
    /** Such as {@code api-2}. */
    String name();

    /** Empty for a job, and for another service that is no node. */
    Optional<Node> node();

    StackVersion version();

    /** Whether its present version has this service. If not, nothing may be started here. */
    boolean exists();

    /** Puts a fresh container of this version in the place of the present one, which must not run. It does not start it. */
    void replace(StackVersion version);

    /** Starts it unless it runs, and waits neither for what it depends on nor for its readiness. A job runs again. */
    void start();

    /** Stops it as {@code docker stop} does, if it runs, and returns once it has exited. */
    void stop();

    /** The same with SIGKILL. */
    void kill();

    /** Whether it runs and passes its readiness check now. A job is ready once it has exited with 0. */
    boolean isReady();

    /** Empty while it runs, and before its first start. */
    OptionalInt exitCode();

    /** The last lines that it has printed since its latest start. */
    List<String> lastLines();

    /** Inspects the present container; empty if there is none. */
    Optional<ContainerProof> proof();

    /** What a host for it needs to know, from the newest version that has it; empty for a node. */
    Optional<Auxiliary> auxiliary();
}
