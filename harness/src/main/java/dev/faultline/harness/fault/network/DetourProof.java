package dev.faultline.harness.fault.network;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.net.internal.Detours;
import java.util.Optional;
import java.util.Set;

/** The part of a packet filter's proof that concerns the {@link Detours} of its links. */
record DetourProof(Optional<Detours.Finding> finding) {
    static final DetourProof NONE = new DetourProof(Optional.empty());

    /** Must be taken while the filter is active. */
    static DetourProof take(Field field, Set<Link> links) {
        return new DetourProof(Detours.of(field.cluster().network()).examine(links));
    }

    /** As {@link #take}, for a filter that has rules only at the receiver of each link. */
    static DetourProof takeAtReceivers(Field field, Set<Link> links) {
        return new DetourProof(Detours.of(field.cluster().network()).examineAtReceivers(links));
    }

    Evidence addTo(Evidence direct) {
        return finding.map(found -> new Evidence(
                        direct.proved() && found.held(),
                        direct.fromNanos(),
                        direct.toNanos(),
                        direct.method(),
                        direct.summary() + "; " + found.summary(),
                        direct.measurements()))
                .orElse(direct);
    }
}
