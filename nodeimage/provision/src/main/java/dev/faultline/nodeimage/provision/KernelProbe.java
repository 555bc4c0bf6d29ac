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

    /**
     * Adds a rule with nftables' expression {@code numgen}. The node image has no {@code nft}, so Debian's Perl sends the
     * netlink messages, whose numbers are those of {@code linux/netfilter/nf_tables.h}. The kernel answers an error first,
     * or else acknowledges the rule.
     */
    private static final String NUMGEN = """
            perl -e '
            sub field { pack "S S a* x!4", 4 + length $_[1], @_ }
            sub message { pack "L S S L L C C n a*", 20 + length $_[3], $_[0], $_[1], 0, 0, $_[2], 0, 10, $_[3] }
            ($table, $chain, $create, $acknowledge) = (field(1, "trial\\0"), "trial\\0", 0x401, 4);
            $counter = field(1, pack "N", 1) . field(2, pack "N", 100) . field(3, pack "N", 0);
            $rule = field(2, $chain) . field(4, field(1, field(1, "numgen\\0") . field(2, $counter)));
            socket(NETLINK, 16, 3, 12) && syswrite(NETLINK, message(16, 1, 0, "")
                . message(0xa00, $create, 2, $table) . message(0xa03, $create, 2, $table . field(3, $chain))
                . message(0xa06, $create | $acknowledge, 2, $table . $rule) . message(17, 1, 0, ""))
                && sysread(NETLINK, $answer, 4096) and $! = -unpack "x16 l", $answer;
            print $! ? "numgen no nftables refuses a rule with numgen ($!)\\n" : "numgen ok\\n"'
            """;

    /** This release's script, because the local image may be from another release. */
    private static final String SCRIPT = NodeImage.CONTEXT.text("faultline-trial") + NUMGEN;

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
