package dev.faultline.harness.cluster;

import java.util.List;
import java.util.Map;

/**
 * The host settings that a system needs on a node.
 *
 * @param hostname its host name; empty for the node's name
 * @param aliases further names for it on its network
 * @param hosts entries of its hosts file: {@code name:address}
 * @param dns its name servers; empty for those of the machine
 * @param dnsSearch its DNS search domains
 * @param dnsOptions its resolver options
 * @param sysctls its kernel settings, by name
 * @param addressing its subnet and address
 */
public record HostSettings(
        String hostname,
        List<String> aliases,
        List<String> hosts,
        List<String> dns,
        List<String> dnsSearch,
        List<String> dnsOptions,
        Map<String, String> sysctls,
        Addressing addressing) {
    /** No special settings. */
    public static final HostSettings PLAIN =
            new HostSettings("", List.of(), List.of(), List.of(), List.of(), List.of(), Map.of());

    public HostSettings {
        aliases = List.copyOf(aliases);
        hosts = List.copyOf(hosts);
        dns = List.copyOf(dns);
        dnsSearch = List.copyOf(dnsSearch);
        dnsOptions = List.copyOf(dnsOptions);
        sysctls = Map.copyOf(sysctls);
    }

    /** A host whose address the provider chooses. */
    public HostSettings(
            String hostname,
            List<String> aliases,
            List<String> hosts,
            List<String> dns,
            List<String> dnsSearch,
            List<String> dnsOptions,
            Map<String, String> sysctls) {
        this(hostname, aliases, hosts, dns, dnsSearch, dnsOptions, sysctls, Addressing.ANY);
    }
}
