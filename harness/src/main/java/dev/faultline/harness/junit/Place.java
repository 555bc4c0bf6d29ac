package dev.faultline.harness.junit;

import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.Map;

/**
 * Where the runs of a suite have their nodes.
 *
 * @param source of the nodes
 * @param system as it is there
 * @param hosts that were named, by the options of the command line; empty for none
 */
record Place(ProviderSource source, SystemUnderTest system, Map<String, String> hosts) {

    /**
     * That which the suite names, or else the first where the system runs.
     *
     * @throws IllegalArgumentException in one line when it is not there, or the system cannot be
     */
    static Place of(ChaosTest suite, SystemUnderTest system) {
        Map<String, String> hosts = HostWords.of(suite);
        if (!hosts.isEmpty()) {
            HostsForSuites provider = HostWords.provider();
            return new Place(provider.source(hosts), provider.system(system, hosts), hosts);
        }
        String name = suite.provider().isEmpty() ? system.providers().get(0) : suite.provider();
        ProviderSource source =
                system.ownProvider().filter(own -> own.name().equals(name)).orElseGet(() -> Runs.source(name));
        system.requireRunsOn(source);
        return new Place(source, system, hosts);
    }
}
