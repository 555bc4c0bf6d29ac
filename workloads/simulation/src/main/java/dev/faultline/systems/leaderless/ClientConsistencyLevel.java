package dev.faultline.systems.leaderless;

import dev.faultline.harness.option.Options;
import dev.faultline.systems.reference.ChosenLevels;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A client's consistency level, which the options {@code read} and {@code write} set. */
final class ClientConsistencyLevel {
    /** Each client has a level of its own. */
    static final String MIXED = "mixed";

    private static final List<String> ALL = List.of("one", "quorum", "all");

    /**
     * The workloads that always use quorum replication. For register workloads, the option {@code registers} decides.
     */
    private static final Set<String> OF_COPIES = Set.of("set", "set-full", "counter");

    private static final Set<String> OF_REGISTERS = Set.of("register", "sessions", "membership");

    private ClientConsistencyLevel() {}

    /** Returns one client's options. Mixed levels are assigned round-robin. */
    static Options ofClient(Options options, int turn) {
        String level = ALL.get(turn % ALL.size());
        Options own = options.get("read").equals(MIXED) ? ChosenLevels.ofReads(options, level) : options;
        return options.get("write").equals(MIXED) ? ChosenLevels.ofWrites(own, level) : own;
    }

    /**
     * The level's display name, such as {@code QUORUM}, or the name of the consensus protocol that stores registers.
     */
    static Optional<String> of(String workload, Options options, boolean reads) {
        if (OF_REGISTERS.contains(workload) && !options.get("registers").equals("quorum")) {
            return Optional.of(options.get("registers"));
        }
        if (!OF_REGISTERS.contains(workload) && !OF_COPIES.contains(workload)) {
            return Optional.empty();
        }
        String level = ChosenLevels.of(options).chosen(reads).orElse(options.get(reads ? "read" : "write"));
        String sloppy = options.get("quorum").equals("sloppy") ? ", sloppy" : "";
        return Optional.of(level.toUpperCase(Locale.ROOT) + sloppy);
    }
}
