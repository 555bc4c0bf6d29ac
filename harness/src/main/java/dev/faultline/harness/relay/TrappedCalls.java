package dev.faultline.harness.relay;

import java.util.Set;

/**
 * The names that a test's traps give to the calls of one link. A stored trap may have a coarser name than a decoder would give its call
 * now. The link then keeps the coarse names, so that the trap holds the same message.
 *
 * @param inMigration whether the calls are those of a migration, in which DDL is named with its object
 */
public record TrappedCalls(Set<String> names, boolean inMigration) {
    public static final TrappedCalls NONE = new TrappedCalls(Set.of());
    public static final TrappedCalls OF_MIGRATION = new TrappedCalls(Set.of(), true);

    public TrappedCalls {
        names = Set.copyOf(names);
    }

    public TrappedCalls(Set<String> names) {
        this(names, false);
    }

    /** Whether a trap counts messages, as in {@code message 3}. TLS, MongoDB and HTTP/2 are then not decoded. */
    boolean hasPosition() {
        return names.contains(UnknownProtocolDecoder.NAME);
    }

    /** Whether a trap names several statements, as in {@code INSERT orders+COMMIT}. A pipeline is then one call. */
    boolean hasBatch() {
        return names.stream().anyMatch(name -> name.contains("+"));
    }
}
