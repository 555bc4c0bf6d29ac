package dev.faultline.nodeimage.provision;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Probes the kernel features that faults need, in a short-lived container of the node image without a network. */
final class KernelProbe {
    /**
     * The exit codes which mean that Docker started no container, so no probe ran. It is usually 125, but 126 or 127 if
     * the error says "permission denied" or "no such file", even about a device.
     */
    private static final Set<Integer> NO_CONTAINER = Set.of(125, 126, 127);

    private static final List<String> OF_EVERY_NODE = List.of(
            "docker",
            "run",
            "--rm",
            "--init",
            "--network",
            "none",
            "--cap-add",
            "NET_ADMIN",
            "--cap-add",
            "SYS_PTRACE");

    /** The additional options of nodes with disk faults. */
    private static final List<String> WITH_DISK = List.of(
            "--cap-add",
            "SYS_ADMIN",
            "--device",
            "/dev/fuse",
            "--security-opt",
            "apparmor=unconfined",
            "--security-opt",
            "label=disable");

    /** This release's script, because the local image may be from another release. */
    private static final String SCRIPT = NodeImage.CONTEXT.text("faultline-trial");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private KernelProbe() {}

    /**
     * Returns the missing capabilities, each with the probe's message.
     *
     * @throws ProvisioningException if no container can be started
     */
    static Map<KernelCapability, String> lacks(Machine machine, String nodeImage) {
        CommandResult whole = machine.run(container(nodeImage, WITH_DISK));
        if (!NO_CONTAINER.contains(whole.exit())) {
            return lacks(whole, nodeImage);
        }
        // An engine without /dev/fuse refuses the container that asks for it.
        Map<KernelCapability, String> others = lacks(machine.run(container(nodeImage, List.of())), nodeImage);
        others.put(KernelCapability.DISK, whole.lastLine());
        return others;
    }

    /** Starts a node's container that ends at once. */
    static CommandResult start(Machine machine, String nodeImage) {
        List<String> words = new ArrayList<>(OF_EVERY_NODE);
        words.addAll(List.of("--entrypoint", "true", nodeImage));
        return machine.run(CommandSpec.of(words.toArray(String[]::new)).within(TIMEOUT));
    }

    private static CommandSpec container(String nodeImage, List<String> more) {
        List<String> words = new ArrayList<>(OF_EVERY_NODE);
        words.addAll(more);
        words.addAll(List.of("--entrypoint", "sh", nodeImage, "-c", SCRIPT));
        return CommandSpec.of(words.toArray(String[]::new)).within(TIMEOUT);
    }

    private static Map<KernelCapability, String> lacks(CommandResult result, String nodeImage) {
        if (result.exit() == CommandResult.TIMED_OUT) {
            throw new ProvisioningException("testing the kernel in a container of " + nodeImage
                    + " did not finish within " + TIMEOUT.toSeconds() + " s");
        }
        if (!result.ok()) {
            throw new ProvisioningException("cannot start a container from " + nodeImage + ": " + result.lastLine());
        }
        Map<KernelCapability, String> lacks = new EnumMap<>(KernelCapability.class);
        for (KernelCapability ability : KernelCapability.values()) {
            String answer = result.out()
                    .lines()
                    .filter(line -> line.startsWith(ability.word() + " "))
                    .map(line -> line.substring(ability.word().length() + 1))
                    .findFirst()
                    .orElse(KernelCapability.NO_RESULT);
            if (!answer.equals("ok")) {
                lacks.put(ability, answer.replaceFirst("^no (?=.)", ""));
            }
        }
        return lacks;
    }
}
