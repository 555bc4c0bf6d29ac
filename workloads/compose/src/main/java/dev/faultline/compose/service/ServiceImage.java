package dev.faultline.compose.service;

import dev.faultline.compose.yaml.Problem;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.docker.Guests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The image of a service. If necessary, it is built or pulled before its first use. */
public final class ServiceImage {
    private static final Pattern REFERENCE = Pattern.compile("[a-zA-Z0-9][\\w./:@-]*");
    private static final Pattern ELSEWHERE = Pattern.compile("(https?://|git://|ssh://|git@|github\\.com/).*");

    /**
     * Build arguments that must be passed on the command line. As environment variables, they would change the behavior
     * of the {@code docker} command itself.
     */
    private static final Pattern OF_DOCKER = Pattern.compile(
            "(?i)PATH|HOME|TMPDIR|GO[A-Z]+|(DOCKER|BUILDX|BUILDKIT|LD|DYLD|XDG|SSH|SSL|GIT|OTEL)_.*|.*_PROXY|.*\\W.*|");

    /** The accepted keys of {@code build}. Those that affect only the export of the image are ignored. */
    private static final List<String> BUILD = List.of(
            "context",
            "dockerfile",
            "dockerfile_inline",
            "args",
            "target",
            "labels",
            "network",
            "no_cache",
            "pull",
            "cache_from",
            "shm_size",
            "cache_to",
            "tags",
            "provenance",
            "sbom");

    static final List<String> NOT_HERE = List.of(
            "additional_contexts",
            "entitlements",
            "extra_hosts",
            "isolation",
            "no_cache_filter",
            "platforms",
            "privileged",
            "secrets",
            "ssh",
            "ulimits");

    /** These pull policies limit the image's age, and pulling it now satisfies all of them. */
    private static final Pattern NEWEST = Pattern.compile("always|refresh|daily|weekly|every_(?:\\d+[wdhms]){1,5}");

    private final String name;
    private final List<DockerImageCli> attempts;
    private final StackImages stack;

    private ServiceImage(String name, List<DockerImageCli> attempts, StackImages stack) {
        this.name = name;
        this.attempts = attempts;
        this.stack = stack;
    }

    /** Reads the image of a service, and adds it to those of its file. */
    static ServiceImage of(Setting service, StackImages stack) {
        // An unset variable leaves a setting empty, which Compose takes as absent.
        Optional<Setting> image = service.get("image")
                .filter(name -> !name.text().isEmpty() || service.get("build").isEmpty());
        image.filter(name -> !REFERENCE.matcher(name.text()).matches())
                .ifPresent(name -> name.blocksRun("\"" + name.text() + "\" is not a valid image name"));
        Optional<Setting> build = service.get("build");
        if (image.isEmpty() && build.isEmpty()) {
            throw service.wrong("needs image or build");
        }
        String name = image.map(Setting::text).orElseGet(() -> generatedName(service));
        Optional<String> platform = platform(service);
        String policy = service.get("pull_policy", given -> policy(given, build.isPresent()))
                .orElse(build.isPresent() ? "build" : "missing");
        DockerImageCli find = DockerImageCli.find(name, platform);
        // A generated name is in no registry.
        List<DockerImageCli> pull = image.isPresent() ? List.of(DockerImageCli.pull(name, platform)) : List.of();
        List<DockerImageCli> attempts = new ArrayList<>();
        if (policy.equals("always")) {
            attempts.addAll(pull);
            build.ifPresent(any -> attempts.add(find));
        } else if (policy.equals("never")) {
            attempts.add(find);
        } else if (policy.equals("missing") && (build.isPresent() || platform.isPresent())) {
            attempts.add(find);
            attempts.addAll(pull);
        }
        build.ifPresent(how -> attempts.add(build(how, name, platform)));
        ServiceImage read = new ServiceImage(name, List.copyOf(attempts), stack);
        stack.add(read);
        return read;
    }

    /**
     * Pulls the missing images of these services in parallel, except those that one of them builds or must not pull.
     * Those that need nothing else are resolved at once, so that their names may move during the builds.
     */
    public static void pullMissing(Collection<Service> services, Consumer<String> progress) {
        Map<String, Service> byImage = new LinkedHashMap<>();
        services.stream()
                .filter(service -> service.replicas() > 0)
                .forEach(service -> byImage.putIfAbsent(shortName(service.image().name), service));
        services.stream()
                .filter(service -> service.at().get("build").isPresent()
                        || given(service.at(), "pull_policy").equals(Optional.of("never")))
                .forEach(service -> byImage.remove(shortName(service.image().name)));
        AllAtOnce.each(List.copyOf(byImage.keySet()), name -> {
            Service service = Objects.requireNonNull(byImage.get(name));
            try {
                Guests.pullIfMissing(service.image().name, platform(service.at()), progress);
            } catch (ProviderException e) {
                if (!service.image().isMade()) { // Otherwise the docker command tries next, with its own logins.
                    throw e;
                }
            }
            if (!service.image().source().isMade()) {
                service.image().ready();
            }
        });
    }

    /** The name of the image of a service that has only a build. */
    static String generatedName(Setting service) {
        return ("faultline/" + service.project().name() + "-" + service.name()).toLowerCase(Locale.ROOT);
    }

    /** A name without the parts that Docker assumes. */
    static String shortName(String name) {
        return name.replaceAll("^(?:docker\\.io/)?(?:library/)?|:latest$", "");
    }

    static Optional<String> platform(Setting service) {
        return given(service, "platform")
                .or(() -> Optional.ofNullable(service.project().variable("DOCKER_DEFAULT_PLATFORM")))
                .filter(given -> !given.isEmpty());
    }

    private static Optional<String> given(Setting settings, String name) {
        return settings.get(name, Setting::text).filter(text -> !text.isEmpty());
    }

    /** One of always, missing, never and build. */
    private static String policy(Setting policy, boolean canBuild) {
        String word = policy.text();
        if (NEWEST.matcher(word).matches()) {
            return "always";
        }
        if (word.equals("missing") || word.equals("never") || (word.equals("build") && canBuild)) {
            return word;
        }
        if (word.equals("if_not_present")) {
            return "missing";
        }
        throw policy.wrong(
                "\"" + word
                        + "\" is not allowed (missing, always, never, daily, weekly, every_12h; build requires a build section)");
    }

    private static DockerImageCli build(Setting build, String name, Optional<String> platform) {
        List<String> words = new ArrayList<>(List.of("docker", "build", "--force-rm", "--tag", name));
        platform.ifPresent(given -> words.addAll(List.of("--platform", given)));
        Map<String, String> environment = new LinkedHashMap<>();
        if (!build.isText()) {
            build.refuse(NOT_HERE, "build the image with docker compose build, and remove the build section");
            build.allow(BUILD);
            build.get("dockerfile_inline").ifPresent(text -> words.addAll(List.of("--file", "-")));
            build.get("no_cache", Setting::yes).filter(yes -> yes).ifPresent(yes -> words.add("--no-cache"));
            build.get("pull", Setting::yes).filter(yes -> yes).ifPresent(yes -> words.add("--pull"));
            build.get("cache_from", Setting::texts)
                    .ifPresent(images -> images.forEach(image -> words.addAll(List.of("--cache-from", image))));
            build.get("shm_size", Setting::bytes)
                    .ifPresent(bytes -> words.addAll(List.of("--shm-size", Long.toString(bytes))));
            given(build, "dockerfile")
                    .ifPresent(file -> words.addAll(List.of("--file", dockerfile(context(build), file))));
            given(build, "target").ifPresent(target -> words.addAll(List.of("--target", target)));
            given(build, "network").ifPresent(network -> words.addAll(List.of("--network", network)));
            Map<String, String> args = new LinkedHashMap<>();
            build.get("args").ifPresent(given -> Environment.add(given, args));
            // Every user of the machine can read a command line, and arguments may be passwords.
            args.forEach((key, value) -> {
                boolean onLine = OF_DOCKER.matcher(key).matches();
                words.addAll(List.of("--build-arg", onLine ? key + "=" + value : key));
                if (!onLine) {
                    environment.put(key, value);
                }
            });
            build.get("labels", ProcessSettings::pairs)
                    .ifPresent(all -> all.forEach((key, value) -> words.addAll(List.of("--label", key + "=" + value))));
        }
        words.add(context(build));
        String dockerfile = build.isText()
                ? ""
                : build.get("dockerfile_inline", Setting::text).orElse("");
        return new DockerImageCli(words, environment, dockerfile, "");
    }

    /** For a remote context, Docker resolves the path itself. */
    private static String dockerfile(String context, String file) {
        return ELSEWHERE.matcher(context).matches()
                ? file
                : Path.of(context).resolve(file).toString();
    }

    /** A folder, or a repository or an archive by its URL. */
    private static String context(Setting build) {
        Setting context = build.isText() ? build : build.get("context").orElse(build);
        if (context.isText() && ELSEWHERE.matcher(context.text()).matches()) {
            return context.text();
        }
        Path folder = context.project().path(context.isText() ? context.text() : ".");
        if (!Files.isDirectory(folder)) {
            context.blocksRunBy(Problem.notFound("directory", folder));
        }
        return folder.toString();
    }

    /** Whether a command must find, pull or build the image before its use. */
    public boolean isMade() {
        return !attempts.isEmpty();
    }

    /** Whether both are found, pulled or built in the same way and under the same name. */
    public boolean isMadeLike(ServiceImage other) {
        return StackImages.haveSameRecipe(this, other);
    }

    /** All images of its file. */
    public StackImages stack() {
        return stack;
    }

    public boolean isBuilt() {
        return attempts.stream().anyMatch(DockerImageCli::isBuild);
    }

    boolean isAlwaysPulled() {
        return isMade() && attempts.get(0).isPull();
    }

    /** This image, or that of the service that builds or pulls it under the same name. */
    public ServiceImage source() {
        return stack.sourceOf(this);
    }

    public String name() {
        return name;
    }

    /** The commands that can find, pull or build the image. They are tried in order until one succeeds. */
    public List<DockerImageCli> attempts() {
        return attempts;
    }

    /**
     * Builds or pulls the image if necessary, and returns its ID, which is the same in every call.
     *
     * @throws IllegalStateException with the end of the command's output if that fails
     */
    public String ready() {
        return stack.id(this);
    }
}
