package dev.faultline.harness.store;

import dev.faultline.harness.cluster.Topology;
import org.jspecify.annotations.Nullable;

/** The filter by which Jackson leaves {@link Topology#NONE} out of a file: it omits each value that the filter equals. */
final class EmptyTopologyJsonFilter {
    @Override
    public boolean equals(@Nullable Object value) {
        return Topology.NONE.equals(value);
    }

    @Override
    public int hashCode() {
        return Topology.NONE.hashCode();
    }
}
