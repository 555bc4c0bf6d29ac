package dev.faultline.compose;

import dev.faultline.clients.support.OwnLoadClients;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.DotEnv;
import dev.faultline.compose.file.OtherVersion;
import dev.faultline.compose.file.PortableFileRewriter;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.file.UsedVariables;
import dev.faultline.compose.section.AssertionsSetting;
import dev.faultline.compose.section.BackupSetting;
import dev.faultline.compose.section.MonitoringSetting;
import dev.faultline.compose.service.DependsOnCondition;
import dev.faultline.compose.service.OutsideSetting;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.service.ServiceImage;
import dev.faultline.compose.yaml.ResolvedYamlWriter;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.docker.Guest;
import dev.faultline.harness.drill.assertions.AssertionSettings;
import dev.faultline.harness.image.BackupCommands;
import dev.faultline.harness.image.Check;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.system.Origin;
import dev.faultline.harness.system.RebuildsMembers;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.HasAuxiliaryServices;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import dev.faultline.harness.system.capability.PullsImages;
import dev.faultline.harness.system.capability.RunsSideBySide;
import dev.faultline.harness.system.capability.RunsUserImages;
import dev.faultline.harness.system.check.HasChecks;
import dev.faultline.harness.system.version.HasTwoVersions;
import dev.faultline.harness.tls.certificate.HasCertificates;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The system under test that a Compose file and its {@code x-faultline} section describe. */
public final class ComposeSystem {
    private ComposeSystem() {}

    /**
     * The result of reading a Compose file.
     *
     * @param system the system under test
     * @param missing variables that the file refers to but that are not set; they were replaced with empty strings
     */
    public record Described(SystemUnderTest system, Set<String> missing) {}

    /**
     * Reads a Compose file and the {@code compose.override.yaml} next to it, if any. Nothing is started, pulled or
     * built yet.
     *
     * @param path the file, or several separated by commas; later files override earlier ones
     * @param word the name of the file in commands and error messages
     * @param environment variables that the file may refer to
     * @throws IllegalArgumentException with a one-line message that names the file, line, setting and allowed values
     */
    public static Described read(Path path, String word, Map<String, String> environment) {
        try {
            SourceFiles sources = SourceFiles.of(path, word, environment);
            BiFunction<String, Ports, Ports> stated = (service, ports) -> ports;
            return described(sources, ComposeFile.read(sources, environment), environment, stated, stated);
        } catch (IllegalArgumentException e) {
            throw Secrets.mask(e);
        }
    }

    /**
     * The system in a Compose file, for a JUnit test. The file may refer to the variables of this process.
     *
     * @param file relative to the working directory, which under Maven is the module's directory
     * @throws IllegalArgumentException with a one-line message that names the file, line, setting and allowed values
     */
    public static SystemUnderTest of(String file) {
        return read(Path.of(file), file, System.getenv()).system();
    }

    /**
     * @param reachable maps a service's declared ports to those that clients and peers connect to
     * @param awaited maps them to the ports for the readiness check, which waits for the first one
     */
    static Described described(
            SourceFiles sources,
            ComposeFile written,
            Map<String, String> environment,
            BiFunction<String, Ports, Ports> reachable,
            BiFunction<String, Ports, Ports> awaited) {
        Optional<AssertionSettings> assertions = written.top()
                .get(ComposeFile.SECTION)
                .flatMap(section ->
                        AssertionsSetting.of(section, written.services().keySet()));
        Optional<OtherVersion> other = OtherVersion.of(written, sources, environment);
        ComposeFile file = assertions
                .map(given -> written.withAssertionsIn(given.services()))
                .orElse(written)
                .withoutUpgrade();
        SecretFinder secrets = SecretFinder.of(file, sources, other);
        DotEnv.requirePrivateVariables(file, secrets.asWritten());
        other.ifPresent(version -> DotEnv.requirePrivateVariables(version.file(), version.written()));
        DeclaredChecks.requireOwnVariables(file.top(), secrets.asWritten(), file.missing());
        FaultlineSection settings = FaultlineSection.of(file, secrets);
        OutsideSetting.require(settings.outside(), file.services().values());
        other.ifPresent(version -> VersionCheck.require(version, file, settings));
        settings.groups()
                .forEach(group -> group.at()
                        .get("leader")
                        .filter(Setting::hasEntries)
                        .ifPresent(leader -> leader.refuse(
                                List.of(LeaderProbe.LABEL), "only pods on Kubernetes have labels that change")));
        RecordedVariables variables = UsedVariables.of(file, sources, environment, secrets);
        if (settings.client().offered() instanceof TakesOperations) {
            environment.forEach(Secrets::addSetting); // a client program inherits all of it, and may print it
        }
        ServicePlacement places =
                new ServicePlacement(file.project().name(), settings.nodes(), ports(settings, reachable));
        Optional<CertificateInstaller> certificates =
                settings.certificates().map(given -> new CertificateInstaller(given, places));
        Map<String, Ports> checked = ports(settings, awaited);
        StackVersions versions = new StackVersions(
                file, sources, other, settings, version -> StackStarter.of(version, settings, checked, certificates));
        VersionedStart startup = new VersionedStart(versions);
        Systems systems = builder(file.project().name(), settings, versions::on)
                .options(Stream.concat(settings.options().stream(), Stream.of(StackVersions.OPTION))
                        .toArray(Option[]::new))
                .client(HasTwoVersions.class, versions)
                .members(places::member)
                .nodes(places.range())
                .hosts(places::host)
                .images(file::makeImages)
                .client(
                        PullsImages.class,
                        progress -> ServiceImage.pullMissing(file.services().values(), progress))
                .client(HasAuxiliaryServices.class, () -> auxiliaryContainers(file, settings))
                .before(startup)
                .check(Check.explaining(startup))
                .once(startup)
                .origin(origin(file, sources, settings, secrets, variables));
        assertions.ifPresent(given -> systems.client(AssertionSettings.Source.class, () -> given));
        if (!secrets.runsLocalPrograms()) {
            systems.client(RunsSideBySide.class, new RunsSideBySide() {});
        }
        certificates.ifPresent(issued -> systems.client(HasCertificates.class, issued));
        systems.client(
                RebuildsMembers.class,
                new DeclaredRebuilds(settings.groups(), file.project().folder(), places, versions::on));
        backup(file, settings).ifPresent(systems::backup);
        return new Described(
                systems.build(), other.map(OtherVersion::file).orElse(file).missing());
    }

    private static Origin origin(
            ComposeFile file,
            SourceFiles sources,
            FaultlineSection settings,
            SecretFinder secrets,
            RecordedVariables variables) {
        return new Origin(
                sources.word(),
                ResolvedYamlWriter.of(secrets.masked()),
                variables,
                MonitoringSetting.of(file.top().need(ComposeFile.SECTION)),
                PortableFileRewriter.of(file, sources, secrets, variables).asFile(),
                auxiliaries(file, settings));
    }

    /** The services that are neither nodes nor setup steps. */
    static List<String> auxiliaries(ComposeFile file, FaultlineSection settings) {
        List<String> steps = Stream.concat(
                        settings.once().stream()
                                .flatMap(once -> once.service().stream())
                                .map(Service::name),
                        file.services().values().stream()
                                .flatMap(service -> service.needs().stream())
                                .filter(need -> need.condition().equals(DependsOnCondition.COMPLETED))
                                .map(DependsOnCondition::service))
                .toList();
        return file.services().values().stream()
                .filter(service -> service.replicas() > 0 && !settings.nodes().contains(service))
                .map(Service::name)
                .filter(name -> !steps.contains(name))
                .toList();
    }

    private static List<Auxiliary> auxiliaryContainers(ComposeFile file, FaultlineSection settings) {
        List<String> names = auxiliaries(file, settings);
        return file.services().values().stream()
                .filter(service -> names.contains(service.name()))
                .flatMap(service -> IntStream.rangeClosed(1, service.replicas())
                        .mapToObj(replica -> new AuxiliaryContainer(
                                        service, file.project().name(), replica, Optional.empty())
                                .described()))
                .toList();
    }

    private static Map<String, Ports> ports(FaultlineSection settings, BiFunction<String, Ports, Ports> change) {
        Map<String, Ports> ports = new LinkedHashMap<>(settings.ports());
        ports.replaceAll(change);
        return ports;
    }

    /** A builder with those settings of the section that do not depend on what runs the containers. */
    static Systems builder(String name, FaultlineSection settings, Function<Node, Guest> guests) {
        Systems systems = Systems.of(name, guests)
                .options(settings.options().toArray(Option[]::new))
                .client(
                        settings.client().offered(),
                        settings.client().services().toArray(Class<?>[]::new));
        if (settings.entry().isEmpty()) { // they use the client's protocol, which other nodes need not speak
            settings.client().actions().forEach(systems::action);
        }
        settings.actions().forEach(systems::action);
        systems.client(RunsUserImages.class, settings::logs);
        systems.outside(settings.outside().grants().toArray(String[]::new));
        if (!settings.checks().isEmpty()) {
            systems.client(HasChecks.class, settings.checks());
        }
        if (settings.checks().lacksClient()) {
            systems.usualRate(OwnLoadClients.RATE);
        }
        settings.limits().start().ifPresent(systems::startsWithin);
        settings.limits().restart().ifPresent(systems::restartsWithin);
        settings.limits().slow().ifPresent(systems::slowAfter);
        settings.limits().rate().ifPresent(systems::usualRate);
        settings.limits().operation().ifPresent(systems::usualOpTimeout);
        settings.limits().recovery().ifPresent(systems::usualRecoveryTime);
        settings.entry().ifPresent(systems::entry);
        for (Group group : settings.groups()) {
            if (settings.grouped()) {
                List<String> services = List.copyOf(group.ports().keySet());
                systems.group(group.name(), services, group.describe(Systems.of(group.name(), guests)));
            } else {
                group.describe(systems);
            }
        }
        return systems;
    }

    private static Optional<BackupCommands> backup(ComposeFile file, FaultlineSection settings) {
        List<String> containers = settings.nodes().stream()
                .flatMap(service -> IntStream.rangeClosed(1, service.replicas())
                        .mapToObj(n -> ServicePlacement.container(service, n)))
                .toList();
        List<String> groups =
                settings.grouped() ? settings.groups().stream().map(Group::name).toList() : List.of();
        return BackupSetting.of(file.top().need(ComposeFile.SECTION), groups, containers);
    }
}
