package dev.faultline.nodeimage.provision;

import java.util.Collection;
import java.util.List;

/** A kernel capability that faults need. {@link KernelProbe} probes each one. */
enum KernelCapability {
    RULES(
            "rules",
            "iptables",
            "firewall rules can drop and redirect packets",
            "load the kernel modules nf_tables, nf_nat and xt_owner: no cluster can start without them",
            ""),
    LOSS("loss", "loss", "packets can be dropped at random", "load the kernel module xt_statistic", "loss"),
    DESTROY(
            "destroy",
            "reset",
            "connections can be reset",
            "use Linux 5.6 or newer, or a kernel with INET_DIAG_DESTROY",
            "connection/reset,connection/reset-client"),
    DISK(
            "disk",
            "fuse",
            "a file system for disk faults can be mounted",
            "load the kernel module fuse on the Docker host, and allow containers to use /dev/fuse",
            "disk"),
    CLOCK(
            "clock",
            "clock",
            "the clock of a process can be skewed",
            "use another kernel, or allow containers to use ptrace",
            "clock"),
    NUMGEN(
            "numgen",
            "numgen",
            "nftables can select a share of the replies",
            "load the kernel module nft_numgen, or use a kernel that has it",
            "reply"),
    NETEM("netem", "netem", "tc can delay, duplicate and reorder packets (for manual use)", "", ""),
    TBF("tbf", "tbf", "tc can limit bandwidth (for manual use)", "", "");

    /** The placeholder for a probe that printed nothing, which proves nothing about the kernel. */
    static final String NO_RESULT = "the test container printed no result";

    private final String word;
    private final String finding;
    private final String meaning;
    private final String advice;
    private final String faults;

    /**
     * Describes a capability.
     *
     * @param word its name in the probe's output
     * @param finding its name in the doctor's output
     * @param meaning what it allows
     * @param advice the remedy if it is missing; empty if nothing needs it
     * @param faults the comma-separated faults that need it, each as {@code kind} or {@code kind/shape}
     */
    KernelCapability(String word, String finding, String meaning, String advice, String faults) {
        this.word = word;
        this.finding = finding;
        this.meaning = meaning;
        this.advice = advice;
        this.faults = faults;
    }

    String word() {
        return word;
    }

    List<String> faults() {
        return faults.isEmpty() ? List.of() : List.of(faults.split(","));
    }

    boolean isNeededBy(Collection<String> kinds) {
        return faults().stream().anyMatch(fault -> kinds.contains(fault.split("/", 2)[0]));
    }

    /** Explains why the faults are unavailable, and gives the remedy. */
    String lack(String reason) {
        return reason + "; " + adviceFor(reason);
    }

    private String adviceFor(String reason) {
        if (reason.equals(NO_RESULT)) {
            return "check that `docker run` shows the output of a container";
        }
        return this == CLOCK && reason.contains("x86_64") ? "use a machine with an x86_64 or arm64 processor" : advice;
    }

    static String orAvoid(String advice, List<String> faults) {
        return advice + ", or avoid these faults: " + String.join(", ", faults).replace('/', ' ');
    }

    Finding present() {
        return Finding.ok(finding, meaning);
    }

    Finding lacking(String reason) {
        if (advice.isEmpty()) {
            String state = reason.equals(NO_RESULT) ? "not checked" : "not in this kernel";
            return Finding.ok(finding, state + ", and no fault needs it (" + reason + ")");
        }
        return this == RULES
                ? Finding.missing(finding, reason, adviceFor(reason))
                : Finding.warning(finding, reason, orAvoid(adviceFor(reason), faults()));
    }

    Finding untried() {
        return Finding.warning(finding, "not checked", "needs the node image: run " + Finding.provisionCommand());
    }
}
