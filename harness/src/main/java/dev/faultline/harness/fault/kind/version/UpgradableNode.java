package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.capability.DeclaresRestartPolicies;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.kind.process.Revival;
import dev.faultline.harness.system.NodeLogs;
import dev.faultline.harness.system.SystemUnderTest.Process;
import dev.faultline.harness.system.Upgradable;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import dev.faultline.harness.system.version.ContainerProof;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * A node of an {@link Upgradable} system, whose version is the image from which its program comes.
 *
 * @param oldImage empty for the node's built-in program
 */
record UpgradableNode(Field field, Node host, String oldImage, String newImage, Switches switches)
        implements DeployedContainer {
    /** Receives each change of a node's image. */
    interface Switches {
        void add(String node, String before, String after);
    }

    private Upgradable system() {
        return (Upgradable) field.system();
    }

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public Optional<Node> node() {
        return Optional.of(host);
    }

    @Override
    public StackVersion version() {
        return system().program(host).equals(newImage) ? StackVersion.NEW : StackVersion.OLD;
    }

    @Override
    public boolean exists() {
        return true;
    }

    @Override
    public void replace(StackVersion version) {
        boolean toNew = version == StackVersion.NEW;
        String image = toNew ? newImage : oldImage;
        system().changeProgram(host, image);
        switches.add(host.name(), toNew ? oldImage : newImage, image);
    }

    @Override
    public void start() {
        if (field.system().process(host).isEmpty()) {
            field.system().start(host, field.cluster(), field.options(), false);
        }
    }

    @Override
    public void stop() {
        end(process -> new Revival(field).end(host, process));
    }

    @Override
    public void kill() {
        end(process -> new Revival(field).signal(host, process, "-KILL"));
    }

    private void end(Consumer<Process> signal) {
        field.system().process(host).ifPresent(signal);
        if (!new Revival(field).gone(host)) {
            throw new IllegalStateException("the process on " + host + " does not exit");
        }
    }

    @Override
    public boolean isReady() {
        return field.system().ready(host);
    }

    @Override
    public OptionalInt exitCode() {
        return field.cluster() instanceof DeclaresRestartPolicies containers
                ? containers.exitCode(host)
                : OptionalInt.empty();
    }

    /** The node keeps its container. The version that its server reports is the proof instead. */
    @Override
    public Optional<ContainerProof> proof() {
        return Optional.empty();
    }

    @Override
    public Optional<Auxiliary> auxiliary() {
        return Optional.empty();
    }

    @Override
    public List<String> lastLines() {
        return NodeLogs.last(field.system(), field.cluster(), host, Excerpts.LOG_LINES);
    }
}
