package dev.faultline.compose.internal.init;

import dev.faultline.compose.internal.Dependency;
import dev.faultline.compose.yaml.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which services of a Compose file seem to be the system under test, and how they depend on each other.
 *
 * @param tiers those that get faults; clients connect to the first
 */
record Guess(List<Clues> services, List<Tier> tiers) {
    private static final int NODES_MAX = 20;

    /** Consoles, monitoring, and services that prepare something and exit. */
    private static final Pattern TOOL = Pattern.compile("(?<![a-z])(?:"
            + "ui|admin|cli|client|mc|rest|console|connect|registry|manager|operator|tools?|shell|init|setup|certs?"
            + "|create|creator|seed|stats|tests?|backup|binlog|vision|loki|tempo|otel)(?![a-z])"
            + "|exporter|commander|insight|nats-box|sentinel|pgadmin|mongo-?express|phpmyadmin|adminer|kibana|grafana"
            + "|prometheus|pushgateway|alertmanager|cadvisor|promtail|logstash|beat|fluent|jaeger|zipkin|dashboard"
            + "|kouncil|kafdrop|akhq|debezium|ksqldb|migrat|sidekick|toxiproxy|portainer|mailhog|certbot|cerebro");

    private static final Pattern SETUP = Pattern.compile("(?i)(?<![a-z])(?:init|setup|creator)(?![a-z])");
    private static final Pattern SCRIPT = Pattern.compile("(?:setup|init)[\\w-]*\\.sh$|^sleep ");
    private static final Pattern STAYS = Pattern.compile("sleep inf|tail -f");

    static Guess of(List<Clues> services) {
        List<Clues> running =
                services.stream().filter(one -> one.service().replicas() > 0).toList();
        List<Clues> lasting = running.stream()
                .filter(service -> !isTool(service) && !isHelper(service, services))
                .filter(service -> needs(service, services)
                        .noneMatch(need -> need.condition().equals(Dependency.COMPLETED)))
                .toList();
        List<Tier> all =
                Tier.of(!lasting.isEmpty() ? lasting : running.isEmpty() ? services : running, Product.onClassPath());
        link(all);
        Tier entry = all.stream()
                .max(Comparator.<Tier, Boolean>comparing(tier -> canBeEntry(tier, all))
                        .thenComparing(tier -> containers(tier.reach()))
                        .thenComparing(tier -> -tier.product.map(Product::rank).orElse(Integer.MAX_VALUE)))
                .orElseThrow();
        Set<Tier> chosen = new LinkedHashSet<>(entry.reach());
        for (Tier tier : all) {
            boolean sibling = tier.isStore() && chosen.stream().anyMatch(other -> other.product.equals(tier.product));
            boolean worker = !entry.isStore() && tier.calls.stream().anyMatch(chosen::contains);
            if (sibling || (worker && (tier.first().isBuilt() || tier.name().contains("worker")))) {
                chosen.addAll(tier.reach());
            }
        }
        List<Tier> tiers = new ArrayList<>(chosen);
        while (tiers.size() > 1 && containers(tiers) > NODES_MAX) {
            tiers.remove(tiers.size() - 1);
        }
        tiers.forEach(tier -> tier.calls.retainAll(tiers));
        return new Guess(services, tiers);
    }

    private static boolean isTool(Clues service) {
        return Stream.of(service.name().toLowerCase(Locale.ROOT), service.image())
                .anyMatch(name -> TOOL.matcher(name).find());
    }

    /** A service that waits for another, and either runs a setup script or has an image named after the other's. */
    private static boolean isHelper(Clues service, List<Clues> services) {
        boolean script =
                service.ports().isEmpty() && SCRIPT.matcher(service.command()).find();
        return services.stream()
                .filter(other -> needs(other, List.of(service)).findAny().isPresent())
                .anyMatch(other -> script
                        || (!other.image().isEmpty()
                                && !service.isBuilt()
                                && service.image()
                                        .matches(Pattern.quote(other.image()) + "-?(?!slave|replica)[a-z]+")));
    }

    private static Stream<Dependency> needs(Clues needed, List<Clues> services) {
        return services.stream()
                .flatMap(service -> service.service().needs().stream())
                .filter(need -> need.service().equals(needed.name()));
    }

    private static int containers(Iterable<Tier> tiers) {
        int sum = 0;
        for (Tier tier : tiers) {
            sum += tier.containers();
        }
        return sum;
    }

    /** Known products call what they are known to need. Other services call those that their settings refer to. */
    private static void link(List<Tier> all) {
        for (Tier tier : all) {
            all.stream()
                    .filter(other -> other.product
                            .filter(known -> tier.words("calls").contains(known.word()))
                            .isPresent())
                    .forEach(tier::call);
        }
        List<Tier> outer = uncalled(all);
        Stream.concat(all.stream().filter(Tier::isBalancer), all.stream().filter(tier -> tier.product.isEmpty()))
                .forEach(tier -> outer.stream().filter(tier::refersTo).forEach(tier::call));
        for (Tier balancer : all.stream().filter(Tier::isBalancer).toList()) {
            if (balancer.calls.isEmpty()) {
                uncalled(all).stream()
                        .filter(other -> !other.isBalancer())
                        .max(Comparator.<Tier, Boolean>comparing(other -> other.containers() > 1)
                                .thenComparing(other -> containers(other.reach())))
                        .ifPresent(balancer::call);
            }
            // A balancer often waits for the database of the application that it forwards to.
            if (balancer.calls.stream().anyMatch(called -> called.product.isEmpty())) {
                balancer.calls.removeIf(Tier::isStore);
            }
        }
        // An application may have the address of its database in its code.
        List<Tier> unused = uncalled(all);
        all.stream()
                .filter(tier -> tier.product.isEmpty() && tier.calls.isEmpty())
                .filter(tier -> tier.first().isBuilt()
                        || all.stream().anyMatch(caller -> caller.isBalancer() && caller.calls.contains(tier)))
                .forEach(tier -> unused.stream().filter(Tier::isStore).forEach(tier::call));
    }

    private static List<Tier> uncalled(List<Tier> all) {
        return all.stream()
                .filter(tier -> all.stream().noneMatch(caller -> caller.calls.contains(tier)))
                .toList();
    }

    /** A single unknown image in front of a known cluster is more likely a console than the system under test. */
    private static boolean canBeEntry(Tier tier, List<Tier> all) {
        boolean console = tier.containers() == 1
                && !tier.first().isBuilt()
                && tier.reach().stream().anyMatch(called -> called.isStore() && called.containers() > 1);
        return tier.product.isPresent()
                || (tier.calls.isEmpty() && tier.containers() > 1)
                || (!console && PortGuess.of(tier.first(), tier, all).isPresent());
    }

    Tier entry() {
        return tiers.get(0);
    }

    /** The tier whose protocol clients speak: the entry, or what the entry forwards to. */
    Tier served() {
        return entry().reach().stream()
                .filter(tier -> !tier.isBalancer())
                .findFirst()
                .orElse(entry());
    }

    /** The services that run without faults. */
    List<Clues> others() {
        return services.stream()
                .filter(service -> tiers.stream().noneMatch(tier -> tier.members.contains(service)))
                .toList();
    }

    /** The only service that sets up the running nodes and exits. A node's health check might wait for that service. */
    Optional<Clues> setup() {
        List<Clues> found = others().stream()
                .filter(service -> SETUP.matcher(service.name()).find() && !service.says(STAYS))
                .filter(service -> needs(service, services).findAny().isEmpty())
                .filter(service -> !service.service()
                        .at()
                        .get("restart", Setting::text)
                        .orElse("no")
                        .matches("always|unless.*"))
                .toList();
        boolean checked = tiers.stream()
                .anyMatch(tier -> tier.first().service().at().get("healthcheck").isPresent());
        return found.size() == 1 && !checked ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** Whether any service has one of these words in its name or settings. */
    boolean mentions(List<String> words) {
        return services.stream().anyMatch(service -> words.stream().anyMatch(service.text()::contains));
    }
}
