package dev.faultline.harness.junit;

import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.Map;

/**
 * Where a suite's nodes run.
 *
 * @param source provides the nodes
 * @param system the system, adapted to that provider
 * @param hosts the host settings as command-line options; empty for none
 */
record ProviderChoice(ProviderSource source, SystemUnderTest system, Map<String, String> hosts) {

    /**
     * Selects the provider that the suite names, or else the system's first provider.
     *
     * @throws IllegalArgumentException if the provider is missing or cannot run the system
     */
    static ProviderChoice of(ChaosTest suite, SystemUnderTest system) {
        Map<String, String> hosts = HostArguments.of(suite);
        if (!hosts.isEmpty()) {
            HostsForSuites provider = HostArguments.provider();
            return new ProviderChoice(provider.source(hosts), provider.system(system, hosts), hosts);
        }
        String name = suite.provider().isEmpty() ? system.providers().get(0) : suite.provider();
        ProviderSource source = system.ownProvider()
                .filter(own -> own.name().equals(name))
                .orElseGet(() -> SerialRunExecutor.source(name));
        system.requireRunsOn(source);
        return new ProviderChoice(source, system, hosts);
    }
}
