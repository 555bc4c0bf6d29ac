package dev.faultline.compose;

import dev.faultline.clients.Login;
import dev.faultline.clients.http.CommandCondition;
import dev.faultline.clients.http.HttpCheckProbe;
import dev.faultline.clients.http.HttpClients;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretCandidate;
import dev.faultline.compose.section.CommandCheckProbe;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.docker.Neighbour;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.CheckResultRecord.When;
import dev.faultline.harness.system.check.HasChecks;
import dev.faultline.harness.system.check.NamedCheck;
import dev.faultline.harness.system.check.UserCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings {@code checks} and {@code load}. Reading them runs no command. */
record DeclaredChecks(List<NamedCheck> checks, Map<String, LoadCommand> loads, boolean lacksClient)
        implements HasChecks {
    static final String CHECKS = "checks";
    static final String LOAD = "load";

    /** The keys of the section that hold commands. */
    private static final Set<String> SCRIPTS =
            Set.of(CHECKS, LOAD, "actions", "once", "leader", "backup", "reload", "reset", DeclaredRebuilds.KEY);

    boolean isEmpty() {
        return checks.isEmpty() && loads.isEmpty();
    }

    /** Whether the section has a load of its own in place of a client. */
    static boolean replaceClient(Setting section) {
        return section.get("client").isEmpty() && !entries(section, LOAD).isEmpty();
    }

    /** Refuses a script that sets a variable, or gets it from Faultline, which Compose has replaced with nothing. */
    static void requireOwnVariables(Setting top, Optional<Setting> written, Set<String> missing) {
        SecretCandidate.map(top, written, value -> {
            String script = value.setting().text();
            boolean isScript =
                    value.path().indexOf(ComposeFile.SECTION) == 0 && !Collections.disjoint(value.path(), SCRIPTS);
            for (String name : isScript ? value.variables() : List.<String>of()) {
                Pattern set =
                        Pattern.compile("\\b" + name + "=[\"']?[^\\s\"']|\\b(for|read)( +[-\\w]+)* +" + name + "\\b");
                if (missing.contains(name)
                        && (name.startsWith("FAULTLINE_") || set.matcher(script).find())) {
                    throw value.setting().wrong("Compose replaces $" + name + " with nothing; write $$" + name);
                }
            }
            return script;
        });
    }

    private static List<Setting> entries(Setting section, String key) {
        return section.get(key).map(Setting::entries).orElse(List.of());
    }

    /**
     * @param client the plain value of the setting {@code client}, if any
     * @param http the clients that it declares, if they speak HTTP
     * @param ports those of the entry
     * @param variables for commands on this machine
     */
    record Reader(
            ComposeFile file,
            List<Service> nodes,
            @Nullable Object client,
            Optional<HttpClients> http,
            Login login,
            Ports ports,
            Map<String, String> variables) {
        DeclaredChecks read(Setting section) {
            Map<String, LoadCommand> loads = new LinkedHashMap<>();
            for (Setting load : entries(section, LOAD)) {
                load.allow(List.of("in", "run", "invalid-exits"));
                loads.put(name(load), new LoadCommand(command(load, true), exitCodes(load, "invalid-exits", 1)));
            }
            return new DeclaredChecks(
                    entries(section, CHECKS).stream().map(this::check).toList(), loads, replaceClient(section));
        }

        private static String name(Setting entry) {
            try {
                NamedCheck.requireName(entry.name());
                return entry.name();
            } catch (IllegalArgumentException e) {
                throw entry.wrong(String.valueOf(e.getMessage()));
            }
        }

        private NamedCheck check(Setting entry) {
            entry.allow(
                    List.of("when", "in", "run", "request", "expect", "false-exits", "control", "timeout", "every"));
            When when = When.valueOf(entry.get("when", word -> word.oneOf("always", "eventually", "sometimes"))
                    .orElse("always")
                    .toUpperCase(Locale.ROOT));
            if (entry.get("run").isPresent() == entry.get("request").isPresent()) {
                throw entry.wrong("must have either run or request");
            }
            NamedCheck.Probe probe = entry.get("request").isPresent() ? request(entry, when) : probe(entry, when);
            return new NamedCheck(
                    name(entry),
                    when,
                    probe,
                    entry.get("timeout", Reader::time).orElse(NamedCheck.TIMEOUT),
                    entry.get("every", Reader::time).orElse(NamedCheck.INTERVAL),
                    entry.get("in", Setting::text).orElse(""),
                    entry.get("control", control -> control(control, when, probe)));
        }

        /** A plain command runs where its check does. */
        private NamedCheck.Probe control(Setting control, When when, NamedCheck.Probe check) {
            UserCommand command;
            if (when == When.SOMETIMES) {
                throw control.wrong("needs a check with when: always or eventually");
            } else if (control.hasEntries()) {
                control.allow(List.of("in", "run"));
                command = command(control, false);
            } else if (check instanceof CommandCheckProbe probe) {
                command = probe.command().withArguments(DeclaredActions.command(control));
            } else {
                throw control.wrong("must be {in: SERVICE, run: COMMAND} or {run: {local: COMMAND}} for a request");
            }
            return new CommandCheckProbe.Control(command);
        }

        private static List<Integer> exitCodes(Setting entry, String key, int min) {
            return entry.get(key, Setting::each).orElse(List.of()).stream()
                    .map(code -> (int) code.number(min, 255))
                    .toList();
        }

        private CommandCheckProbe probe(Setting entry, When when) {
            Optional<CommandCondition> expected = entry.get("expect", Reader::condition);
            List<Integer> falseExits = exitCodes(entry, "false-exits", 0);
            if (falseExits.contains(expected.map(CommandCondition::exitCode).orElse(0))) {
                throw entry.need("false-exits").wrong("must not include the exit code that the check expects");
            }
            return new CommandCheckProbe(command(entry, false), when, expected, falseExits);
        }

        private static String conditionText(Setting expect) {
            if (!expect.hasEntries()) {
                return expect.text();
            }
            expect.allow(List.of("jq"));
            return "jq: " + expect.need("jq").text();
        }

        private static CommandCondition condition(Setting expect) {
            String text = conditionText(expect);
            try {
                return new CommandCondition(text);
            } catch (IllegalArgumentException e) {
                throw expect.wrong(String.valueOf(e.getMessage()));
            }
        }

        private static Duration time(Setting setting) {
            Duration time = setting.durationOrSeconds();
            if (time.compareTo(Duration.ofMillis(100)) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
                throw setting.wrong("must be from 100ms to 1h");
            }
            return time;
        }

        private NamedCheck.Probe request(Setting entry, When when) {
            entry.refuse(List.of("in"), "a request always goes to the entry");
            entry.refuse(List.of("false-exits"), "only a command has an exit code");
            String request = entry.need("request").text();
            String condition = conditionText(entry.need("expect"));
            try {
                return new HttpCheckProbe(client, login, ports, request, condition, when).beside(http);
            } catch (IllegalArgumentException e) {
                throw entry.wrong(String.valueOf(e.getMessage()));
            }
        }

        UserCommand command(Setting entry, boolean isLoad) {
            Setting run = entry.need("run");
            Project project = file.project();
            String scheme = login.tls().isPresent() ? "https" : "http";
            if (run.hasEntries()) {
                run.allow(List.of("local"));
                entry.refuse(List.of("in"), "a local command runs on this machine");
                project.variables().forEach(Secrets::addSetting); // The command inherits them, and may print them.
                return new UserCommand(
                        List.of(DeclaredActions.command(run.need("local"))),
                        "",
                        Optional.empty(),
                        project.folder(),
                        variables,
                        scheme);
            }
            Service service = service(entry, isLoad);
            List<String> arguments = new ArrayList<>(List.of(DeclaredActions.command(run)));
            if (isLoad && !run.isText()) {
                arguments.addAll(
                        0,
                        List.of(
                                UserCommand.SHELL,
                                "-c",
                                "exec \"$@\"",
                                "sh")); // Only a shell's command can be stopped.
            }
            Optional<Neighbour> neighbour = nodes.contains(service)
                    ? Optional.empty()
                    : Optional.of(new AuxiliaryContainer(service, project.name(), 1, Optional.empty()));
            return new UserCommand(arguments, service.name(), neighbour, project.folder(), Map.of(), scheme);
        }

        /** Faults would hit a load on a node, and its traffic would look like the node's own. */
        Service service(Setting entry, boolean isLoad) {
            List<Service> allowed = file.services().values().stream()
                    .filter(service -> service.replicas() > 0 && !(isLoad && nodes.contains(service)))
                    .toList();
            String name = entry.get("in", Setting::text).orElse("");
            return allowed.stream()
                    .filter(service -> service.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> entry.wrong("in must name a service"
                            + (isLoad ? " that is not among the nodes" : "") + " ("
                            + (allowed.isEmpty()
                                    ? "there is none"
                                    : allowed.stream().map(Service::name).collect(Collectors.joining(", ")))
                            + "); or use run: {local: COMMAND}"));
        }
    }
}
