package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.UpgradeSetting;
import dev.faultline.compose.init.DraftTarget;
import dev.faultline.compose.init.SectionDraft;
import dev.faultline.compose.init.StackObserver;
import dev.faultline.compose.privacy.PrivateValueFinder;
import dev.faultline.compose.section.AssertionsSetting;
import dev.faultline.compose.section.BackupSetting;
import dev.faultline.compose.section.CommandCheckProbe;
import dev.faultline.compose.section.MonitoringSetting;
import dev.faultline.compose.section.StatedGuarantees;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.ResolvedYamlWriter;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.Variables;
import dev.faultline.compose.yaml.YamlFile;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.image.Once;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.system.Monitoring;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The settings of {@code x-faultline}, applied to services that no Compose file describes, such as those of Kubernetes manifests.
 */
public final class ForeignServices {
    /** In the text for {@link #draft}, this label of a service lists its directories on persistent volumes. */
    public static final String CLAIMS = SectionDraft.CLAIMS;

    /** These settings need containers that Faultline itself creates. */
    private static final List<String> UNSUPPORTED = List.of(
            CertificateSettings.KEY,
            BackupSetting.KEY,
            UpgradeSetting.KEY,
            MonitoringSetting.KEY,
            AssertionsSetting.KEY);

    private final ComposeFile file;
    private final SecretFinder secrets;
    private final FaultlineSection settings;
    private final ServicePlacement places;
    private final List<Topology.Member> members = new ArrayList<>();

    /**
     * What the settings need to know of a service.
     *
     * @param replicas the names of its replicas in reports
     * @param ports the TCP ports that it declares
     */
    public record Outline(String name, String image, List<String> replicas, List<Integer> ports) {}

    /** A cluster whose nodes have labels, by which the setting {@code leader} can find the leader. */
    public interface Labelled {
        Map<String, String> labels(Node node);
    }

    /**
     * Checks the settings.
     *
     * @param section what a Compose file has under {@code x-faultline}
     * @throws IllegalArgumentException with a one-line message that names the file, line, setting and allowed values
     */
    public ForeignServices(Setting section, List<Outline> outlines) {
        UNSUPPORTED.forEach(key -> section.get(key).ifPresent(setting -> {
            throw setting.wrong("is supported only in Compose files");
        }));
        Project project = section.project();
        Setting top = section.under(ComposeFile.SECTION).withFile(services(outlines, project));
        file = new ComposeFile(project, top, ComposeFile.services(top, project), Set.of(), Set.of());
        secrets = SecretFinder.of(file, Optional.empty());
        settings = FaultlineSection.of(file, secrets);
        if (settings.once().stream().anyMatch(step -> step.service().isPresent())) {
            throw section.wrong("once must be a command here, not a service");
        }
        if (settings.once().stream().anyMatch(SetupStep::early)) {
            throw section.wrong("once.early is supported only in Compose files");
        }
        if (settings.checks().loads().values().stream()
                .anyMatch(load -> load.command().neighbour().isPresent())) {
            throw section.wrong("a load must have run: {local: COMMAND} here");
        }
        if (settings.checks().checks().stream()
                .anyMatch(check -> (check.probe() instanceof CommandCheckProbe probe
                                && probe.command().neighbour().isPresent())
                        || (check.control().orElse(null) instanceof CommandCheckProbe.Control control
                                && control.command().neighbour().isPresent()))) {
            throw section.wrong("a check or control must run in a node or be local here");
        }
        if (settings.client().offered() instanceof TakesOperations) {
            project.variables().forEach(Secrets::addSetting); // a client program inherits them, and may print them
        }
        places = new ServicePlacement(project.name(), settings.nodes(), settings.ports());
        outlines.stream()
                .filter(outline -> settings.nodes().stream().map(Service::name).anyMatch(outline.name()::equals))
                .flatMap(outline -> outline.replicas().stream())
                .forEach(name -> {
                    Topology.Member place = places.member("n" + (members.size() + 1));
                    members.add(new Topology.Member(place.node(), name, place.service(), null, place.ports()));
                });
    }

    private ForeignServices(ForeignServices other, FaultlineSection settings) {
        this.file = other.file;
        this.secrets = other.secrets;
        this.settings = settings;
        this.places = other.places;
        this.members.addAll(other.members);
    }

    /** Returns a copy that takes each node's login from the settings that {@code actual} returns for that node. */
    public ForeignServices loggingInWith(Function<Node, ForeignServices> actual) {
        return new ForeignServices(this, PerRunLoginSettings.of(settings, node -> actual.apply(node).settings));
    }

    /** Reads settings from the text of a file, where they may also stand under {@code x-faultline}. */
    public static Setting parse(String text, String name, Project project) {
        Set<String> referenced = new HashSet<>();
        Variables variables = new Variables(variable -> {
            referenced.add(variable);
            return project.variables().get(variable);
        });
        Setting section = section(YamlFile.parse(text, name, project, variables));
        Setting written = section(YamlFile.parse(text, name, project, same -> same));
        new PrivateValueFinder(section.under(ComposeFile.SECTION), Optional.of(written.under(ComposeFile.SECTION)))
                .addAll(List.of(), referenced);
        DeclaredChecks.requireOwnVariables(
                section.under(ComposeFile.SECTION),
                Optional.of(written.under(ComposeFile.SECTION)),
                variables.missing());
        return section;
    }

    private static Setting section(Setting top) {
        return top.get(ComposeFile.SECTION).orElse(top);
    }

    /**
     * Guesses the settings for the services of this Compose text, in which variables stay as they are written.
     *
     * @param copyable the text without the values that must not be copied into the settings
     */
    public static String draft(String compose, String copyable, Project project, DraftTarget target) {
        Setting top = YamlFile.parse(compose, project.name(), project, text -> text);
        return SectionDraft.of(ComposeFile.services(top, project).values(), top, top, copyable, target);
    }

    /** Like {@link #draft}, but returns an observer that derives the settings from the running services. */
    public static StackObserver observer(String compose, String copyable, Project project, List<String> paths) {
        Setting top = YamlFile.parse(compose, project.name(), project, text -> text);
        return new StackObserver(ComposeFile.services(top, project).values(), top, top, copyable, paths);
    }

    private static Setting services(List<Outline> outlines, Project project) {
        Map<String, Object> services = new LinkedHashMap<>();
        outlines.forEach(outline -> services.put(
                outline.name(),
                Map.of("image", outline.image(), "scale", outline.replicas().size(), "expose", outline.ports())));
        return YamlFile.parse(
                ResolvedYamlWriter.of(Map.of("services", services)), project.name(), project, text -> text);
    }

    /** The replicas that are nodes. */
    public List<Topology.Member> members() {
        return List.copyOf(members);
    }

    /** The setting {@code data} that applies to this service. */
    public Optional<String> data(String service) {
        return settings.groups().stream()
                .filter(group -> group.services().stream().map(Service::name).anyMatch(service::equals))
                .flatMap(group -> group.data().stream())
                .findFirst();
    }

    public Optional<Duration> startsWithin() {
        return settings.limits().start();
    }

    public StatedGuarantees guarantees() {
        return StatedGuarantees.of(file.top().need(ComposeFile.SECTION));
    }

    /**
     * A builder that lacks only the provider.
     *
     * @param word the system's name on the command line
     * @param options the provider's own options
     */
    public Systems builder(String word, Option... options) {
        int count = members.size();
        Systems systems = ComposeSystem.builder(
                        file.project().name(),
                        settings,
                        node -> () -> places.on(node).at().need("image").text())
                .members(node -> members.get((Integer.parseInt(node.substring(1)) - 1) % count))
                .options(Stream.concat(settings.options().stream(), Stream.of(options))
                        .toArray(Option[]::new))
                .nodes(new NodeRange(count, count, count))
                .origin(new Origin(
                        word,
                        ResolvedYamlWriter.of(secrets.masked()),
                        RecordedVariables.NONE,
                        Monitoring.NONE,
                        Map.of(),
                        ComposeSystem.auxiliaries(file, settings)));
        return settings.once().isEmpty() ? systems : systems.once(steps());
    }

    /** A failed step is tried again, but not the steps before it. */
    private Once steps() {
        Map<Cluster, Integer> done = Collections.synchronizedMap(new WeakHashMap<>());
        return (cluster, options) -> IntStream.range(
                        done.getOrDefault(cluster, 0), settings.once().size())
                .forEach(step -> {
                    SetupStepRunner.runCommand(settings.once().get(step), cluster, places, settings);
                    done.put(cluster, step + 1);
                });
    }
}
