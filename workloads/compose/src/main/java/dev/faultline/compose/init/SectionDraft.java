package dev.faultline.compose.init;

import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Setting;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the settings of the section. Comments that begin with "Guess:", "Fill in" or "To do:" need the user. */
public final class SectionDraft {
    /** The label that lists the directories of a service that are known to be persistent. */
    public static final String CLAIMS = "faultline.claims";

    private final TopologyGuess guess;
    private final List<NamedGroup> groups;
    private final YamlLines lines;
    private final SetupDraft setup;

    SectionDraft(TopologyGuess guess, YamlLines lines) {
        this.guess = guess;
        this.groups = NamedGroup.of(guess);
        this.lines = lines;
        this.setup = new SetupDraft(guess, lines);
    }

    /**
     * The lines below the section's name.
     *
     * @param top the file with the values of its variables
     * @param written the file with references to its variables, which must stay because their values may be secret
     * @param source the text of the file that gets the section
     * @throws UnclearStackException if the settings would leave out too much
     */
    public static String of(
            Collection<Service> services, Setting top, Setting written, String source, DraftTarget target) {
        TopologyGuess guess = TopologyGuess.of(ServiceClues.of(services, top), false);
        guess.requireCoverage();
        return new SectionDraft(guess, new YamlLines(target)).write(Credentials.of(guess, written, source));
    }

    /** Whether this service waits for another one, or has its address. A job is in no group, so no {@code calls} says that. */
    public static boolean refersToAnother(String name, Collection<Service> services, Setting top) {
        List<ServiceClues> all = ServiceClues.of(services, top);
        return all.stream()
                .filter(service -> service.name().equals(name))
                .anyMatch(service -> all.stream().anyMatch(service::refersTo));
    }

    private String write(Credentials credentials) {
        TestsDraft.write(groups, guess, Optional.empty(), lines);
        if (guess.hasOnlyTools()) {
            lines.comment("To do: choose the nodes. All services of this file look like tools or monitoring.");
        }
        askForAddresses();
        listOthers();
        guess.tiers().forEach(this::askForWhatNodesLack);
        if (groups.size() == 1) {
            addTier(guess.entry());
        } else {
            markBroadCalls();
            markRegistries();
            if (!guess.rivals().isEmpty()) {
                lines.warn("Guess: clients connect to this group, and not to "
                        + guess.rivals().stream().map(this::name).collect(Collectors.joining(" or ")) + ".");
            }
            lines.guessed("entry", name(guess.entry()), "clients connect to this group.");
            markUncalled();
            lines.nest("groups", () -> guess.tiers().forEach(this::addGroups));
        }
        new ClientDraft(guess, credentials, lines).write();
        setup.askForInputs();
        setup.write();
        return lines.toString();
    }

    void listOthers() {
        List<ServiceClues> cut =
                guess.cut().stream().flatMap(tier -> tier.members.stream()).toList();
        listServices(
                "these services are not part of the system under test, and run without faults",
                guess.others().stream().filter(other -> !cut.contains(other)).toList());
        listServices(
                "a run has at most " + FaultTierSelector.NODES_MAX + " nodes, so these services run without faults",
                cut);
    }

    private void listServices(String statement, List<ServiceClues> services) {
        if (!services.isEmpty()) {
            lines.comment("Guess: " + statement + ": "
                    + services.stream().map(ServiceClues::name).collect(Collectors.joining(", ")) + ".");
        }
    }

    /** Adds comments on wrong addresses, except those of tools, which do not affect the test. */
    private void askForAddresses() {
        guess.services().stream()
                .filter(service -> service.service().replicas() > 0)
                .filter(service -> guess.isNode(service) || guess.setupSteps().contains(service))
                .flatMap(service -> service.addresses().comments())
                .distinct()
                .forEach(lines::comment);
    }

    /**
     * Asks the user to check the groups that call several others, because the files do not show which calls the
     * client's requests need. Caches get a separate comment.
     */
    private void markBroadCalls() {
        String callers = guess.entry().reach().stream()
                .filter(tier -> guess.served().isApplication() && !tier.isStore())
                .filter(tier -> tier.neededCalls().stream()
                                .filter(called -> called.setting("cache").isEmpty())
                                .count()
                        > 1)
                .map(this::name)
                .collect(Collectors.joining(" and "));
        if (!callers.isEmpty()) {
            lines.comment(
                    "Guess: the client's requests need every group in the calls of " + callers
                            + ". Remove any that they do not need, because a run accepts outages while a called group is down.");
        }
    }

    private void markRegistries() {
        String registries = guess.tiers().stream()
                .flatMap(tier -> tier.calls.stream().filter(tier::needsOnlyToStart))
                .distinct()
                .map(this::name)
                .collect(Collectors.joining(" and "));
        if (!registries.isEmpty()) {
            lines.comment("Guess: the other groups need " + registries
                    + " only to start. If their requests need such a group too, add it to their calls.");
        }
    }

    private void askForWhatNodesLack(Tier tier) {
        List<String> idle = tier.members.stream()
                .filter(AuxiliaryServices::isIdle)
                .map(ServiceClues::name)
                .toList();
        if (!idle.isEmpty()) {
            lines.comment("To do: start a server in " + String.join(", ", idle)
                    + ". The command seems only to keep the container running.");
        }
        new TlsDraft(tier.first(), lines).askForMissingFiles();
    }

    /** Services that find each other through a registry have no setting from which a call could be read. */
    private void markUncalled() {
        for (Tier tier : TierCallGraph.uncalled(guess.tiers())) {
            if (!tier.equals(guess.entry()) && !guess.rivals().contains(tier)) {
                lines.comment("Guess: no group calls " + name(tier) + ". If one does, add it to that group's calls.");
            }
        }
    }

    private String name(Tier tier) {
        return groupsOf(tier).stream().map(NamedGroup::name).findFirst().orElse(tier.name());
    }

    private List<NamedGroup> groupsOf(Tier tier) {
        return groups.stream().filter(group -> group.tier().equals(tier)).toList();
    }

    /** A run accepts an outage only while a called group is down, so the loss of a replica is not excused. */
    private void addGroups(Tier tier) {
        List<NamedGroup> own = groupsOf(tier);
        if (own.size() == 1) {
            lines.nest(name(tier), () -> addTier(tier));
            return;
        }
        lines.nest(name(tier), () -> {
            lines.warn("Guess: there is no automatic failover, so a run accepts an outage while this primary is down.");
            addPart(tier, own.get(0).part());
            addCalls(tier);
            setup.addCommand(tier);
        });
        lines.nest(own.get(1).name(), () -> {
            lines.comment("Guess: the system serves without these replicas, so no group calls them.");
            addPart(tier, own.get(1).part());
        });
    }

    private void addPart(Tier tier, Tier part) {
        lines.stated("nodes", list(part.members.stream().map(ServiceClues::name)));
        addPeerPorts(part, addPort(tier, part.members));
        addData(part);
    }

    private void addTier(Tier tier) {
        if (tier.maySplit() && !tier.isDeclared(guess.services())) {
            lines.warn("Guess: these services " + (tier.isStore() ? "form one cluster" : "do the same job")
                    + ". If they do not, split the group.");
        } else if (tier.members.stream().map(ServiceClues::image).distinct().count() > 1
                && !tier.isDeclared(guess.services())) {
            lines.warn("Guess: these services do the same job, although their images differ.");
        } else {
            explain("The services that Faultline injects faults into.");
        }
        addNodes(tier);
        List<Integer> ports = addPort(tier, tier.members);
        addPeerPorts(tier, ports);
        addQuorum(tier);
        addCalls(tier);
        addLeader(tier, ports);
        addData(tier);
        setup.addCommand(tier);
    }

    void addLeader(Tier tier, List<Integer> ports) {
        if (tier.setting("leader-when").isEmpty() || (tier.containers() > 1 && tier.matches("leader-when"))) {
            tier.setting("leader").ifPresent(leader -> {
                explain("How to find the leader, so that faults can target it.");
                List<Integer> probed = tier.ports("leader-port");
                if (probed.size() > 1) {
                    lines.comment("To do: make all nodes answer the leader probe on the same port.");
                }
                lines.guessed(
                        "leader",
                        leader.replace("{ports}", join(probed.isEmpty() ? ports : probed.subList(0, 1), " ")),
                        "the usual probe.");
            });
        }
    }

    void addData(Tier tier) {
        tier.data().ifPresent(folder -> {
            explain("The directory that holds all data. Disk faults need it.");
            lines.guessed("data", Credentials.quoted(folder.replace("$", "$$")), "this mount holds all data.");
        });
    }

    private void addNodes(Tier tier) {
        String nodes = list(tier.members.stream().map(ServiceClues::name));
        if (tier.members.size() > 1) {
            lines.add("nodes", nodes, tier.isDeclared(guess.services()), tier.isStore() ? "one cluster." : "replicas.");
        } else {
            List<String> similar = guess.tiers().stream()
                    .filter(other -> !other.equals(tier) && other.resembles(tier))
                    .map(this::name)
                    .toList();
            lines.add("nodes", nodes, similar.isEmpty(), "not a replica of " + String.join(" or ", similar) + ".");
        }
    }

    /** A worker often has the image or the YAML anchor of a web application, and with it a port that it never opens. */
    private boolean hasNoPortOfItsOwn(Tier tier) {
        ServiceClues worker = tier.first();
        List<Integer> ports = worker.service().ports();
        return ports.isEmpty()
                || guess.tiers().stream()
                        .filter(other -> other.resembles(tier))
                        .map(Tier::first)
                        .anyMatch(web -> web.service().ports().containsAll(ports)
                                && !worker.command().isEmpty()
                                && !worker.command().equals(web.command())
                                && ports.stream()
                                        .noneMatch(port -> worker.command().contains(port.toString())));
    }

    /** Returns the different ports of the members. */
    private List<Integer> addPort(Tier tier, List<ServiceClues> members) {
        if (guess.tiers().stream()
                .anyMatch(caller -> caller.calls.contains(tier) && BalancerRoutes.usesOnlySockets(caller.first()))) {
            lines.guessed("port", "none", "it listens on a Unix socket.");
            return List.of();
        }
        boolean entry = tier.equals(guess.entry());
        boolean called = !TierCallGraph.uncalled(guess.tiers()).contains(tier);
        if (!entry && !called && tier.isApplication() && hasNoPortOfItsOwn(tier)) {
            lines.guessed("port", "none", "it serves no requests.");
            return List.of();
        }
        Map<String, PortGuess> ports = new LinkedHashMap<>();
        members.forEach(member -> PortGuess.of(member, tier, guess.tiers(), guess.services())
                .ifPresent(port -> ports.put(member.name(), port)));
        if (ports.isEmpty()) {
            if (entry || (!tier.isStore() && called)) {
                lines.warn("Fill in the port that " + (entry ? "clients" : "other groups") + " connect to.");
            }
            lines.guessed("port", entry ? "8080" : "none", "it serves no requests.");
            return List.of();
        }
        if (ports.size() < members.size() || ports.values().stream().anyMatch(PortGuess::doubtful)) {
            lines.warn("Guess: this is the port that serves requests.");
        } else {
            explain("The port that clients connect to.");
        }
        PortGuess first = ports.values().iterator().next();
        List<Integer> numbers =
                ports.values().stream().map(PortGuess::number).distinct().toList();
        String each = members.stream()
                .map(member -> member.name() + ": "
                        + ports.getOrDefault(member.name(), first).number())
                .collect(Collectors.joining(", ", "{", "}"));
        boolean stated = members.stream()
                .allMatch(member -> ports.getOrDefault(member.name(), first).isStated(member, tier, guess.tiers()));
        lines.add("port", numbers.size() == 1 ? String.valueOf(first.number()) : each, stated, "the likeliest port.");
        return numbers;
    }

    /** Without the setting, a run takes all other published ports, which are often consoles. */
    private void addPeerPorts(Tier tier, List<Integer> served) {
        Stream<Integer> more = tier.patterns("more-peer-ports-from")
                .flatMap(pattern -> tier.members.stream().flatMap(member -> member.portsAt(pattern).stream()));
        Stream<Integer> fixed = tier.words("more-peer-ports").stream().map(Integer::valueOf);
        List<Integer> ports = Stream.concat(tier.ports("peer-port").stream(), Stream.concat(fixed, more))
                .distinct()
                .toList();
        if (ports.isEmpty() && tier.isCluster()) {
            List<Integer> published = tier.members.stream()
                    .flatMap(member -> member.service().ports().stream())
                    .filter(port ->
                            !served.contains(port) && !tier.ports("leader-port").contains(port))
                    .distinct()
                    .toList();
            ports = tier.portsAmongMembers();
            if (published.isEmpty() && served.containsAll(ports)) {
                return;
            }
            if (ports.isEmpty()) {
                lines.comment("Guess: the nodes connect to each other on the other ports that they publish: "
                        + join(published, ", ") + ". If they do not, set peer-ports.");
            }
        }
        if (!ports.isEmpty() && (tier.containers() > 1 || !served.containsAll(ports))) {
            explain("The port on which nodes connect to each other.");
            String value = ports.size() == 1 ? join(ports, "") : "[" + join(ports, ", ") + "]";
            lines.add(
                    "peer-ports",
                    value,
                    tier.allMatch("peer-port-from"),
                    tier.setting("peer-port").isPresent() ? "the usual port." : "the likeliest choice.");
        }
    }

    void addQuorum(Tier tier) {
        QuorumGuess quorum = QuorumGuess.of(tier, guess);
        if (tier.containers() > 1) {
            quorum.assumption().ifPresent(assumption -> lines.warn("Guess: " + assumption));
            lines.guessed(
                    "quorum",
                    quorum.value(),
                    tier.isStore() ? "usual for this product." : "these replicas keep no state, so one is enough.");
        }
    }

    void addCalls(Tier tier) {
        if (!tier.isStore() && !tier.isRegistry() && tier.first().text().contains("host.docker.internal:")) {
            lines.comment(
                    "To do: if host.docker.internal stands for a service, use its name. A run publishes no ports.");
        }
        List<Tier> needed = tier.neededCalls();
        tier.leftOut.forEach(
                called -> lines.comment("Guess: it also calls " + name(called) + ", which gets no faults."));
        for (Tier called : tier.calls) {
            if (tier.needsOnlyToStart(called)) {
                continue;
            }
            if (!needed.contains(called)) {
                lines.comment(
                        "Guess: the client requests no pages of " + name(called) + ". If it does, add that group.");
            } else if (tier.assumed.contains(called)) {
                lines.comment("Guess: it calls " + name(called) + ", although none of its settings says so.");
            } else if (tier.isApplication()
                    && tier.calls.size() > 1
                    && called.setting("cache").isPresent()) {
                lines.comment(
                        "Guess: it cannot serve without " + name(called) + ". If that is only a cache, remove it.");
            }
        }
        // Having an address does not prove a dependency, so calls are guesses unless a balancer has only one back end.
        boolean routed = tier.isBalancer()
                && tier.calls.stream().allMatch(called -> tier.relatesTo(called, BalancerRoutes::forwardsTo))
                && tier.calls.size() == 1;
        boolean mayCall = !tier.isStore()
                && tier.leftOut.isEmpty()
                && !tier.isStatic()
                && guess.tiers().stream().anyMatch(other -> !other.reach().contains(tier));
        if (!needed.isEmpty()) {
            String these = needed.size() == 1 ? "this group" : "these groups";
            lines.add("calls", list(needed.stream().map(this::name)), routed, "it needs " + these + " and no other.");
        } else if (mayCall) {
            lines.comment("Guess: it needs no other group.");
        }
    }

    private static String list(Stream<String> words) {
        return words.collect(Collectors.joining(", ", "[", "]"));
    }

    private static String join(List<Integer> ports, String separator) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }

    /** Explains a setting, unless groups would repeat the explanation. */
    private void explain(String meaning) {
        if (groups.size() == 1) {
            lines.comment(meaning);
        }
    }
}
