package dev.faultline.systems.leaderless;

import dev.faultline.harness.option.Options;
import java.util.stream.Stream;

/** The mechanism that stores a workload's data, which determines how many nodes must be up. */
enum StorageMechanism {
    /** CASPaxos or the log: any majority serves. */
    AGREEMENT,
    /** Replicas on a subset of the nodes: availability depends on which nodes are down. */
    COPIES;

    /** For an unknown workload, this assumes the mechanism that needs more nodes. */
    static StorageMechanism of(String workload, Options options) {
        return switch (workload) {
            case "register", "sessions" -> options.get("registers").equals("quorum") ? COPIES : AGREEMENT;
            case "queue", "lock", "tasks", "append", "rw-register", "bank" -> AGREEMENT;
            default -> COPIES;
        };
    }

    /**
     * How many nodes must be up so that every key has enough replicas for reads and writes, whichever nodes are down.
     */
    static int nodesForCopies(int nodes, Options options) {
        int copies = Math.toIntExact(Math.min(options.number("copies"), nodes));
        // With bound sessions, only a key's first replica serves it, and that can be any node.
        int needed = options.get("sessions").equals("bound")
                ? copies
                : Math.max(owners(options.get("read"), copies), owners(options.get("write"), copies));
        return nodes - (copies - needed);
    }

    /**
     * Whether every read quorum overlaps every write quorum. An eviction breaks that, because it replaces a replica
     * with an empty one.
     */
    static boolean quorumsOverlap(Options options) {
        int copies = Math.toIntExact(options.number("copies"));
        int required = Stream.of("read", "write")
                .map(options::get)
                .mapToInt(level -> level.equals(ClientConsistencyLevel.MIXED) ? 1 : owners(level, copies))
                .sum();
        return required > copies
                && options.get("quorum").equals("strict")
                && options.get("sessions").equals("free")
                && options.number("evict-millis") == 0;
    }

    private static int owners(String level, int copies) {
        return switch (level) {
            case "one" -> 1;
            case "all", ClientConsistencyLevel.MIXED -> copies;
            default -> copies / 2 + 1;
        };
    }
}
