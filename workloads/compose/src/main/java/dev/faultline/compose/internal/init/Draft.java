package dev.faultline.compose.internal.init;

import dev.faultline.compose.internal.Service;
import dev.faultline.compose.yaml.Setting;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the settings of the section. Comments that begin with "Guess:" or "Fill in" mark what the user must check. */
public final class Draft {
    private static final String PROGRAM = "[./my-client, \"{host}\", \"{port}\"]";
    private static final Pattern HEALTH_PATH = Pattern.compile(
            "(?:httpchk (?:GET |HEAD )?|http-check send .{0,40}uri |http://(?:localhost|127.0.0.1)(?::\\d+)?)(/[\\w/.-]*)");

    private final Guess guess;
    private final Credentials credentials;
    private final Map<Tier, String> names = new LinkedHashMap<>();
    private final StringBuilder text = new StringBuilder();
    private String indent = "  ";

    private Draft(Guess guess, Credentials credentials) {
        this.guess = guess;
        this.credentials = credentials;
        for (Tier tier : guess.tiers()) {
            String name = tier.name().replaceFirst("^[^A-Za-z0-9]", "group$0");
            while (names.containsValue(name) || isOtherService(name, tier)) {
                name += "-group";
            }
            names.put(tier, name);
        }
    }

    /**
     * The lines below the section's name.
     *
     * @param top the file with the values of its variables
     * @param written the file with references to its variables, which must stay because their values may be secret
     * @param source the text of the file that gets the section
     */
    public static String of(Collection<Service> services, Setting top, Setting written, String source) {
        Guess guess = Guess.of(
                services.stream().map(service -> Clues.of(service, top)).toList());
        return new Draft(guess, Credentials.of(guess.served().first().service(), written, source)).write();
    }

    private boolean isOtherService(String name, Tier tier) {
        return guess.services().stream()
                .anyMatch(service -> service.name().equals(name) && !tier.members.contains(service));
    }

    private String write() {
        if (!guess.others().isEmpty()) {
            comment("Guess: these services are not part of the system under test, and run without faults: "
                    + guess.others().stream().map(Clues::name).collect(Collectors.joining(", ")) + ".");
        }
        if (names.size() == 1) {
            addTier(guess.entry());
        } else {
            comment("Guess: clients connect to this group, and each group needs those that it calls.");
            comment("Remove a group from calls if its caller should survive without it, as with a cache.");
            add("entry", name(guess.entry()));
            text.append("  groups:\n");
            for (Tier tier : guess.tiers()) {
                text.append("    ").append(name(tier)).append(":\n");
                indent = "      ";
                addTier(tier);
            }
            indent = "  ";
        }
        addClient(guess.served());
        guess.setup().ifPresent(service -> {
            comment("Guess: this service sets up the running nodes and exits.");
            add("once", "{service: " + service.name() + "}");
        });
        return text.toString();
    }

    private String name(Tier tier) {
        return names.getOrDefault(tier, "");
    }

    private void addTier(Tier tier) {
        if (tier.members.stream().map(Clues::image).distinct().count() > 1) {
            comment("Guess: these services do the same job, although their images differ.");
        } else {
            explain("The services that Faultline injects faults into.");
        }
        add("nodes", list(tier.members.stream().map(Clues::name)));
        addPort(tier);
        tier.setting("peer-port").filter(port -> !port.equals("0")).ifPresent(port -> {
            explain("The port on which nodes connect to each other.");
            add("peer-ports", port);
        });
        addQuorum(tier);
        if (!tier.calls.isEmpty()) {
            add("calls", list(tier.calls.stream().map(this::name)));
        }
        tier.setting("leader").ifPresent(leader -> {
            explain("How to find the leader, so that faults can target it.");
            add("leader", leader);
        });
        tier.data().ifPresent(folder -> {
            explain("The directory that holds all data. Disk faults need it.");
            add("data", Credentials.quoted(folder.replace("$", "$$")));
        });
    }

    private void addPort(Tier tier) {
        Map<String, PortGuess> ports = new LinkedHashMap<>();
        tier.members.forEach(
                member -> PortGuess.of(member, tier, guess.tiers()).ifPresent(port -> ports.put(member.name(), port)));
        if (ports.isEmpty()) {
            boolean entry = tier.equals(guess.entry());
            if (entry || guess.tiers().stream().anyMatch(caller -> caller.calls.contains(tier))) {
                comment("Fill in the port that " + (entry ? "clients" : "other groups") + " connect to.");
            }
            add("port", entry ? "8080" : "none");
            return;
        }
        if (ports.size() < tier.members.size() || ports.values().stream().anyMatch(PortGuess::doubtful)) {
            comment("Guess: this is the port that serves requests.");
        } else {
            explain("The port that clients connect to.");
        }
        PortGuess first = ports.values().iterator().next();
        boolean alike = ports.values().stream().allMatch(port -> port.number() == first.number());
        String each = tier.members.stream()
                .map(member -> member.name() + ": "
                        + ports.getOrDefault(member.name(), first).number())
                .collect(Collectors.joining(", ", "{", "}"));
        add("port", alike ? String.valueOf(first.number()) : each);
    }

    private void addQuorum(Tier tier) {
        if (tier.containers() == 1) {
            return;
        }
        List<String> failover = tier.words("fails-over-with");
        if (tier.setting("quorum").isPresent()) {
            add("quorum", tier.setting("quorum").orElseThrow());
        } else if (tier.isBalancer() || (tier.product.isEmpty() && names.size() > 1)) {
            comment("Guess: these replicas keep no state, so one is enough.");
            add("quorum", "1");
        } else if (!failover.isEmpty() && !isSharded(tier) && !guess.mentions(failover)) {
            comment("Guess: there is no automatic failover, so writes stop when the primary is down.");
            add("quorum", "all");
        }
    }

    private boolean isSharded(Tier tier) {
        return guess.mentions(tier.words("sharded-with"));
    }

    private void addClient(Tier served) {
        Optional<String> known = served.setting("client");
        if (isSharded(served)) {
            comment("Fill in your client: the nodes form a sharded cluster, and no built-in client follows redirects.");
            add("client", PROGRAM);
        } else if (known.isPresent()) {
            addKnownClient(served, known.get());
        } else if (!served.isStore() && speaksHttp()) {
            comment("Guess: a GET of this URL succeeds while the system works. Set a path that uses the database.");
            addProbe("http://{host}:{port}" + healthPath(served));
        } else {
            comment("Fill in your client: a command as a list of strings, or a URL for a built-in client,"
                    + " such as redis://{host}:{port}.");
            add("client", PROGRAM);
        }
    }

    private void addKnownClient(Tier served, String url) {
        if (served.setting("caveat-when").isEmpty()
                || served.patterns("caveat-when").anyMatch(served.first()::says)) {
            served.setting("caveat").ifPresent(caveat -> comment("Guess: " + caveat));
        }
        if (url.startsWith("http")) {
            addProbe(url);
            return;
        }
        if (url.startsWith("jdbc:")
                && served.members.stream().anyMatch(one -> one.text().contains("certs-dir"))) {
            comment("Add the connection settings that the server requires, such as password, sslmode and sslrootcert.");
        } else if (credentials.lacksPassword(url, served.first())) {
            comment("Fill in the setting password if the server requires one. The service's variables have none.");
        } else {
            comment("The client: a URL for a built-in client, or a command as a list of strings.");
        }
        add("client", credentials.in(url));
        credentials.reference(url).ifPresent(reference -> add("password", reference));
        served.setting("options")
                .ifPresent(options -> add("options", options.replace("{nodes}", String.valueOf(served.containers()))));
    }

    private void addProbe(String url) {
        comment("A URL serves only the workload probe, which checks no data. To check data, declare your requests.");
        add("client", url);
    }

    private boolean speaksHttp() {
        Tier entry = guess.entry();
        return entry.isBalancer()
                || entry.reach().stream().anyMatch(Tier::isStore)
                || PortGuess.of(entry.first(), entry, guess.tiers())
                        .filter(port -> PortGuess.isHttp(port.number()))
                        .isPresent();
    }

    /** The path that the balancer or a health check requests. */
    private String healthPath(Tier served) {
        String checks = Stream.of(served, guess.entry())
                .map(tier -> tier.first().service().at().get("healthcheck").map(Setting::plain))
                .map(String::valueOf)
                .collect(Collectors.joining("\n"));
        return guess.entry().isBalancer() && guess.entry().first().text().contains("httpchk")
                ? guess.entry().first().find(HEALTH_PATH).orElse("/")
                : HEALTH_PATH
                        .matcher(checks)
                        .results()
                        .map(path -> path.group(1))
                        .findFirst()
                        .orElse("/");
    }

    private static String list(Stream<String> words) {
        return words.collect(Collectors.joining(", ", "[", "]"));
    }

    /** Explains a setting, unless groups would repeat the explanation. */
    private void explain(String meaning) {
        if (names.size() == 1) {
            comment(meaning);
        }
    }

    private void comment(String line) {
        text.append(indent).append("# ").append(line).append('\n');
    }

    private void add(String name, String value) {
        text.append(indent).append(name).append(": ").append(value).append('\n');
    }
}
