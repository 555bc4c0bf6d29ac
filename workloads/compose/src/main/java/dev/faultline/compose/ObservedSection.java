package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.init.StackObserver;
import dev.faultline.compose.requests.RequestFile;
import dev.faultline.compose.section.BlockedComment;
import dev.faultline.compose.service.PublishedPort;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.fence.FenceReport;
import dev.faultline.harness.cluster.fence.OutsideAccess;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.support.files.TextFiles;
import dev.faultline.harness.system.SystemUnderTest;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The section that {@code init --observe} writes, and the system that it starts in order to do so.
 */
public final class ObservedSection {
    /** The stack may not start without these settings of an existing section. */
    private static final List<String> OF_START =
            List.of("once", "starts-within", CertificateSettings.KEY, OutsideAccess.KEY);

    private final Path path;
    private final Map<String, String> environment;
    private final SourceFiles sources;
    private final ComposeFile file;
    private final StackObserver observer;
    private final Optional<RequestFile> requests;

    /**
     * Reads the file, but starts nothing.
     *
     * @param paths the user's candidates for the client's request
     * @throws IllegalArgumentException with a one-line message if a run would reject the services
     */
    public ObservedSection(Path path, Map<String, String> environment, List<String> paths) {
        this(path, environment, paths, Optional.empty());
    }

    /** @param requestFile the user's curl commands or HAR file, which take the place of the paths */
    public ObservedSection(Path path, Map<String, String> environment, List<String> paths, Optional<Path> requestFile) {
        this(path, environment, paths, requestFile, Optional.empty());
    }

    /** @param write the one of those requests to test */
    public ObservedSection(
            Path path,
            Map<String, String> environment,
            List<String> paths,
            Optional<Path> requestFile,
            Optional<String> write) {
        this.path = path;
        this.environment = environment;
        this.sources = SourceFiles.of(path, path.toString(), environment);
        this.file = ComposeFile.read(sources, environment);
        Collection<Service> services = file.services().values();
        Setting written = Section.written(sources, file);
        String source = TextFiles.read(path, path.toString());
        this.requests = requestFile.map(
                given -> new RequestFile(given, write, file.project().variables(), RequestFile.Endpoint.of(services)));
        this.observer = requests.isPresent()
                ? new StackObserver(services, file.top(), written, source, requests.get())
                : new StackObserver(services, file.top(), written, source, paths);
    }

    public Optional<RequestFile> requests() {
        return requests;
    }

    /** The project's directory. */
    public Path folder() {
        return sources.folder();
    }

    /** The ports that the services with replicas publish. Those with a stated host port come first. */
    public List<PublishedPort> published() {
        return file.services().values().stream()
                .filter(service -> service.replicas() > 0)
                .flatMap(service -> service.mappings().stream())
                .sorted(Comparator.comparing(port -> !port.isStated()))
                .toList();
    }

    public StackObserver observer() {
        return observer;
    }

    /**
     * Returns the system to observe. Each long-running service is a node. The start does not wait for the ports of
     * applications, because they are only guesses.
     */
    public SystemUnderTest trial() {
        Setting section = ForeignServices.parse(observer.trial(false), path.toString(), file.project());
        for (String key : OF_START) {
            Optional<Setting> own = file.top().get(ComposeFile.SECTION).flatMap(existing -> existing.get(key));
            if (own.isPresent()) {
                section = section.without(key).withFile(own.get().under(key));
            }
        }
        Setting top = file.top().without(ComposeFile.SECTION).withFile(section.under(ComposeFile.SECTION));
        try {
            return ComposeSystem.described(
                            sources,
                            new ComposeFile(file.project(), top, file.services(), file.missing(), file.referenced()),
                            environment,
                            (service, stated) -> new Ports(observer.reachable(service), List.of()),
                            (service, stated) -> new Ports(observer.awaited(service), List.of()))
                    .system();
        } catch (IllegalArgumentException e) {
            throw Secrets.mask(e);
        }
    }

    /** The text of the section, which lists what the fence blocked in these starts of the stack. */
    public String text(List<FenceReport> starts) {
        return Section.HEADING + Section.leftOut(file) + BlockedComment.of(starts) + observer.section();
    }

    /** Adds the section, or replaces one that plain {@code init} wrote. Returns false if the user has changed that. */
    public boolean save(List<FenceReport> starts) {
        boolean exists = file.top()
                .get(ComposeFile.SECTION)
                .filter(section -> !Section.hasOnlyGrants(section))
                .isPresent();
        Optional<String> replaced =
                exists ? Section.unchangedDraft(path, path.toString(), environment) : Optional.of("");
        replaced.ifPresent(old -> Section.write(path, path.toString(), text(starts), old));
        return replaced.isPresent();
    }
}
