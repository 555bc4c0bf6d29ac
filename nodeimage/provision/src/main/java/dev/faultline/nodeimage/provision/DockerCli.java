package dev.faultline.nodeimage.provision;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs Docker commands through the command-line client. */
final class DockerCli {

    private static final Duration FIRST_WORD_OF_A_REGISTRY = Duration.ofSeconds(15);
    private static final Pattern ENGINES_OWN_BUILDER = Pattern.compile("(?m)^Driver:\\s+docker$");

    private final Machine machine;
    private final Map<String, String> failedRegistries = new HashMap<>();

    DockerCli(Machine machine) {
        this.machine = machine;
    }

    CommandResult run(CommandSpec command) {
        return machine.run(command);
    }

    /** Runs a command that may take minutes and must succeed, and returns its output. */
    String require(String what, String... words) {
        CommandSpec command = CommandSpec.of(words).within(Duration.ofMinutes(15));
        return machine.require(what, command).text();
    }

    /** Queries the version of the daemon, not of the client. */
    CommandResult version() {
        return run(CommandSpec.of("docker", "version", "--format", "{{.Server.Version}}")
                .within(Duration.ofSeconds(10)));
    }

    /** The engine's CPU architecture as Docker and Go name it, such as {@code amd64}. */
    Optional<String> processor() {
        CommandResult result = run(CommandSpec.of("docker", "version", "--format", "{{.Server.Arch}}"));
        return Optional.of(result.text()).filter(name -> result.ok() && !name.isEmpty());
    }

    /** The ID of a local image, or empty if it does not exist. */
    Optional<String> id(String image) {
        CommandResult result = run(CommandSpec.of("docker", "image", "inspect", "--format", "{{.Id}}", image));
        return result.ok() ? Optional.of(result.text()) : Optional.empty();
    }

    /** Like {@link #id}, for an image that must exist. */
    String idOf(String image) {
        return id(image).orElseThrow(() -> new ProvisioningException("the image " + image + " no longer exists"));
    }

    /**
     * The name and the layers of an image, which decide the tags of the images on top of it. Its ID would not do: that
     * differs between Docker's two image stores, and in containerd's store after every cached build.
     */
    String nameAndLayers(String image) {
        return image
                + require("inspecting " + image, "docker", "image", "inspect", "--format", "{{.RootFS.Layers}}", image);
    }

    /** Tags an image, and moves the tag if another image has it. */
    void name(String image, String name) {
        if (!id(name).equals(id(image))) {
            CommandSpec tag = CommandSpec.of("docker", "tag", image, name);
            machine.require("tagging the image " + name, tag);
        }
    }

    /**
     * Pulls an image. After one failed pull, the registry is not tried again, because every attempt could cost the same
     * timeout.
     *
     * @return the reason for the failure, or empty on success
     */
    Optional<String> pull(String image) {
        String registry = registryOf(image);
        if (!failedRegistries.containsKey(registry)) {
            CommandResult result = run(CommandSpec.of("docker", "pull", image)
                    .within(Duration.ofMinutes(15))
                    .speakingWithin(FIRST_WORD_OF_A_REGISTRY));
            if (result.ok()) {
                return Optional.empty();
            }
            failedRegistries.put(
                    registry,
                    result.exit() == CommandResult.TIMED_OUT
                            ? registry + " did not answer in time"
                            : result.lastLine());
        }
        return Optional.of(image + " cannot be pulled (" + failedRegistries.get(registry) + ")");
    }

    /** The registry that an image's name points to: its first part, if that can be a host, else Docker Hub. */
    static String registryOf(String image) {
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean host = first.contains(".") || first.contains(":") || first.equals("localhost");
        return host ? first : "docker.io";
    }

    /** Builds a context folder with BuildKit where the engine offers it, and otherwise with the classic builder. */
    void build(String image, Path context, List<String> arguments) {
        EnvironmentProxies proxies = new EnvironmentProxies(machine);
        List<String> words = Stream.of(
                        Stream.of("docker", "build", "--tag", image),
                        proxies.buildArguments().stream(),
                        arguments.stream(),
                        Stream.of(context.toString()))
                .flatMap(s -> s)
                .toList();
        CommandSpec command =
                proxies.onto(CommandSpec.of(words.toArray(String[]::new))).within(Duration.ofMinutes(20));
        if (machine.variable("DOCKER_BUILDKIT").isEmpty() && !hasBuildKit()) {
            command = command.with("DOCKER_BUILDKIT", "0");
        }
        machine.require("building " + image, command);
    }

    /** BuildKit needs the plugin buildx, and only the builder inside the engine sees the local images that ours are built on. */
    private boolean hasBuildKit() {
        CommandResult builder =
                run(CommandSpec.of("docker", "buildx", "inspect").within(Duration.ofSeconds(20)));
        return builder.ok() && ENGINES_OWN_BUILDER.matcher(builder.out()).find();
    }
}
