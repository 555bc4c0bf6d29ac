package dev.faultline.compose;

import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.checkers.input.SettingException;
import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.clients.ClientKind;
import dev.faultline.clients.ClientKinds;
import dev.faultline.clients.Login;
import dev.faultline.clients.command.Command;
import dev.faultline.clients.http.HttpClients;
import dev.faultline.clients.support.OwnLoadClients;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.UpgradeSetting;
import dev.faultline.compose.section.AssertionsSetting;
import dev.faultline.compose.section.BackupSetting;
import dev.faultline.compose.section.DeclaredTest;
import dev.faultline.compose.section.LogsSetting;
import dev.faultline.compose.section.MonitoringSetting;
import dev.faultline.compose.section.StatedGuarantees;
import dev.faultline.compose.service.OutsideSetting;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.fence.OutsideAccess;
import dev.faultline.harness.option.LauncherName;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.tls.ClientTls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The parsed section {@code x-faultline}, which says how Faultline tests the services of the file.
 *
 * @param nodes the services whose containers are nodes, in the order of the file
 * @param options of the clients, with the defaults that the file gives them
 * @param groups a single one with all nodes unless the section is {@code grouped}
 * @param ports by service name
 * @param once the setup steps in their order
 */
record FaultlineSection(
        List<Service> nodes,
        List<Group> groups,
        boolean grouped,
        Optional<String> entry,
        Map<String, Ports> ports,
        ClientKind client,
        List<Option> options,
        List<SetupStep> once,
        TimeLimits limits,
        Optional<CertificateSettings> certificates,
        List<Action> actions,
        LogPatterns logs,
        DeclaredChecks checks,
        EffectSources effects,
        OutsideAccess outside) {
    static final List<String> KEYS = List.of(
            "nodes",
            "groups",
            "entry",
            "client",
            "user",
            "password",
            "token",
            "tls",
            CertificateSettings.KEY,
            "env",
            OutsideAccess.KEY,
            "workloads",
            "client-restart",
            "port",
            "peer-ports",
            "once",
            "leader",
            "actions",
            DeclaredChecks.CHECKS,
            DeclaredChecks.LOAD,
            BackupSetting.KEY,
            UpgradeSetting.KEY,
            "data",
            "quorum",
            "standbys",
            "sharded",
            DeclaredRebuilds.KEY,
            "options",
            StatedGuarantees.KEY,
            DeclaredTest.KEY,
            MonitoringSetting.KEY,
            AssertionsSetting.KEY,
            LogsSetting.KEY,
            "starts-within",
            "restarts-within",
            "rate",
            "op-timeout",
            "recovery-time",
            "slow-after",
            "leader-timeout");

    static FaultlineSection of(ComposeFile file, SecretFinder secrets) {
        Setting section = file.top()
                .get(ComposeFile.SECTION)
                .orElseThrow(() -> file.top()
                        .wrong(ComposeFile.SECTION + " is missing: it says how clients reach the system ("
                                + LauncherName.command("init") + " adds it to the file)"));
        DeclaredTest.rejectKeysIn(section, KEYS);
        section.allow(KEYS);
        StatedGuarantees.of(section); // Every command rejects a mistake there, although only hunt uses it.
        DeclaredTest.allIn(section);
        TimeLimits limits = TimeLimits.of(section);
        Set<String> services = file.services().keySet();
        Optional<CertificateSettings> certificates =
                section.get(CertificateSettings.KEY, setting -> CertificateSettings.of(setting, services));
        Optional<ClientTls> tls = LoginSettings.tls(section, certificates);
        List<Group> groups = Group.of(section, file.services(), probe -> LeaderProbe.of(probe, limits.leader(), tls));
        List<Service> nodes = file.services().values().stream()
                .filter(service ->
                        groups.stream().anyMatch(group -> group.services().contains(service)))
                .toList();
        boolean grouped = section.get("groups").isPresent();
        List<SetupStep> once = new ArrayList<>();
        for (Group group : grouped ? groups : List.<Group>of()) {
            group.at()
                    .get("once", step -> SetupStep.of(step, file.services(), nodes, group.services()))
                    .ifPresent(once::add);
        }
        section.get("once", step -> SetupStep.of(step, file.services(), nodes, nodes))
                .ifPresent(once::add);
        Map<String, Ports> ports = new LinkedHashMap<>();
        groups.forEach(group -> ports.putAll(group.ports()));
        section.get(CertificateSettings.KEY)
                .ifPresent(setting -> CertificateSettings.checkPorts(setting, services, ports));
        Ports entered = entryPorts(section, grouped ? groups : List.of(), ports);
        ClientUrl url = ClientUrl.of(section, secrets);
        Login login = new Login(
                url.login().user(),
                url.login().password(),
                url.login().token(),
                tls,
                nodes.stream().collect(Collectors.toMap(Service::name, Service::published)));
        Map<String, String> variables = variables(section, file.project());
        ClientKind declared = client(
                section,
                () -> ClientKinds.of(url.client(), entered, file.project().folder(), login, variables));
        ClientKind client = DeclaredChecks.replaceClient(section) ? declared : adjusted(section, declared);
        Optional<HttpClients> http =
                declared.offered() instanceof HttpClients clients ? Optional.of(clients) : Optional.empty();
        DeclaredChecks.Reader reader =
                new DeclaredChecks.Reader(file, nodes, url.client(), http, login, entered, variables);
        boolean hasLeader = groups.stream().anyMatch(group -> group.leader().isPresent());
        return new FaultlineSection(
                nodes,
                groups,
                grouped,
                section.get("entry", Setting::text),
                ports,
                client,
                options(section, client),
                once,
                limits,
                certificates,
                DeclaredActions.of(section, hasLeader, file.project().folder()),
                LogsSetting.of(section),
                reader.read(section),
                new EffectSources(section, reader, ports),
                OutsideSetting.of(section));
    }

    /** These settings with the nodes and the setup steps of another version, which has the same nodes but may lack a step's service. */
    FaultlineSection withServicesOf(ComposeFile version) {
        UnaryOperator<Service> twin =
                service -> Objects.requireNonNull(version.services().get(service.name()));
        List<SetupStep> steps = once.stream()
                .filter(step -> step.service().stream().map(Service::name).allMatch(version.services()::containsKey))
                .map(step -> new SetupStep(
                        step.command(),
                        step.service().map(twin),
                        step.among().stream().map(twin).toList(),
                        step.early()))
                .toList();
        return new FaultlineSection(
                nodes.stream().map(twin).toList(),
                groups,
                grouped,
                entry,
                ports,
                client,
                options,
                steps,
                limits,
                certificates,
                actions,
                logs,
                checks,
                effects,
                outside);
    }

    /** Checks {@code entry}, and returns the ports of the first service that clients connect to. */
    private static Ports entryPorts(Setting section, List<Group> groups, Map<String, Ports> ports) {
        Map<String, Map<String, Ports>> choices = new LinkedHashMap<>();
        groups.forEach(group -> choices.put(group.name(), group.ports()));
        ports.forEach((service, own) -> choices.putIfAbsent(service, Map.of(service, own)));
        String allowed = " (" + String.join(", ", choices.keySet()) + ")";
        Optional<Setting> entry = section.get("entry");
        if (entry.isEmpty() && groups.size() > 1) {
            throw section.wrong("entry is missing: name the group or service that clients connect to" + allowed);
        }
        Map<String, Ports> entered =
                entry.isEmpty() ? ports : choices.get(entry.get().text());
        if (entered == null) {
            throw entry.get()
                    .wrong("must be a group or a service that is a node" + allowed + ", not "
                            + entry.get().text());
        }
        entered.forEach((service, own) -> {
            if (own.client().isEmpty()) {
                throw entry.orElse(section).wrong("clients connect to " + service + ", so it needs a port");
            }
        });
        return entered.values().iterator().next();
    }

    private static ClientKind client(Setting section, Supplier<ClientKind> declared) {
        if (DeclaredChecks.replaceClient(section)) {
            return new ClientKind(Set.of(TakesOperations.class), new OwnLoadClients(), List.of());
        }
        Setting client = section.need("client");
        try {
            return declared.get();
        } catch (IllegalArgumentException e) {
            throw client.wrong(SettingException.problemOf("client", e));
        }
    }

    private static ClientKind adjusted(Setting section, ClientKind kind) {
        ClientKind restarted =
                section.get("client-restart", when -> restarting(kind, when)).orElse(kind);
        return section.get("workloads")
                .map(known -> restricted(restarted, known))
                .orElse(restarted);
    }

    private static ClientKind restarting(ClientKind kind, Setting when) {
        if (!(kind.offered() instanceof Command program)) {
            throw when.wrong("applies only to a client program");
        }
        return when.oneOf("after-info", "never").equals("never")
                ? new ClientKind(kind.services(), program.withoutRestarts(), kind.options(), kind.actions())
                : kind;
    }

    /** Returns the variables that the setting {@code env} lists, if the shell or {@code .env} sets them. */
    private static Map<String, String> variables(Setting section, Project project) {
        Map<String, String> variables = new TreeMap<>();
        for (Setting name : section.get("env").map(Setting::each).orElse(List.of())) {
            if (!name.text().matches("[A-Za-z_]\\w*")) {
                throw name.wrong("must be the name of a variable without a value, such as RETRIES");
            }
            Optional.ofNullable(project.variable(name.text())).ifPresent(value -> variables.put(name.text(), value));
        }
        return variables;
    }

    private static ClientKind restricted(ClientKind kind, Setting known) {
        try {
            return kind.knowing(Set.copyOf(known.texts()));
        } catch (IllegalArgumentException e) {
            throw known.wrong(SettingException.problemOf("workloads", e));
        }
    }

    private static List<Option> options(Setting section, ClientKind client) {
        Map<String, Option> options = new TreeMap<>();
        client.options().forEach(option -> options.put(option.name(), option));
        for (Setting given : section.get("options").map(Setting::entries).orElse(List.of())) {
            Option option = options.get(given.name());
            if (option == null) {
                throw given.wrong(
                        options.isEmpty()
                                ? "this client has no options; pass workload options on the command line, such as --option cas=no"
                                : OptionValueParser.unknown("options", "option", given.name(), options.keySet())
                                        .problem());
            }
            options.put(given.name(), withDefault(option, given));
        }
        return List.copyOf(options.values());
    }

    private static Option withDefault(Option option, Setting given) {
        if (option.allowed().isEmpty()) {
            long number = given.number(option.least(), Long.MAX_VALUE);
            return Option.number(option.name(), option.meaning(), number, option.least());
        }
        String word = given.oneOf(option.allowed().toArray(String[]::new));
        List<String> others = new ArrayList<>(option.allowed());
        others.remove(word);
        others.add(0, word);
        return Option.oneOf(option.name(), option.meaning(), others.toArray(String[]::new));
    }
}
