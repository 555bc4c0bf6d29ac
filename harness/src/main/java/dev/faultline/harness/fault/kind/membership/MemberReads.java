package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.cluster.Node;
import java.util.Optional;
import java.util.function.Supplier;

/** Asks single members for the data that clients have written. */
@FunctionalInterface
public interface MemberReads {
    /** For a run that cannot tell what a member has. */
    MemberReads NONE = node -> Optional.empty();

    /**
     * A check that the member returns every write that is acknowledged by now. The check gives the read that failed or lacked data,
     * and nothing once all are right.
     *
     * @return empty if clients cannot ask this member, or have written nothing that they can read back
     */
    Optional<Supplier<Optional<String>>> checkOf(Node node);
}
