package dev.faultline.systems.spark;

import com.fasterxml.jackson.databind.JsonNode;
import dev.faultline.harness.cluster.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The status that a master reports. A standby master knows no workers or drivers.
 *
 * @param state {@code STANDBY}; after its election {@code RECOVERING}, until all workers and applications have reported
 *     or timed out; then {@code ALIVE}
 */
record MasterStatus(Node node, String state, int workers, int drivers) {
    static Optional<MasterStatus> of(Node node, Duration timeout) {
        try {
            JsonNode json = new JsonEndpoint(node, SparkSettings.STATUS_PORT, "/json/").get(timeout);
            return Optional.of(new MasterStatus(
                    node,
                    json.path("status").asText(),
                    json.path("aliveworkers").asInt(),
                    json.path("activedrivers").size()));
        } catch (IOException e) {
            return Optional.empty(); // an unreachable master has no status
        }
    }

    /** Masters report no epoch, so the leader is unknown if two are ALIVE. */
    static Optional<MasterStatus> leading(List<MasterStatus> masters) {
        List<MasterStatus> alive =
                masters.stream().filter(master -> master.state.equals("ALIVE")).toList();
        return alive.size() == 1 ? Optional.of(alive.get(0)) : Optional.empty();
    }

    static Optional<String> amiss(List<MasterStatus> masters, int nodes) {
        boolean whole = masters.stream()
                                .filter(master -> master.state.equals("STANDBY"))
                                .count()
                        == nodes - 1
                && leading(masters).filter(master -> master.workers == nodes).isPresent();
        return whole ? Optional.empty() : Optional.of("of the " + nodes + " masters, only these respond: " + masters);
    }

    @Override
    public String toString() {
        return node + " " + state + " with " + workers + " workers";
    }
}
