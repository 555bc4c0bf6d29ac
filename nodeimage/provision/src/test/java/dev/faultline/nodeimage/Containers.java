package dev.faultline.nodeimage;

import dev.faultline.nodeimage.provision.Images;
import dev.faultline.nodeimage.provision.Progress;
import dev.faultline.nodeimage.provision.Provisioner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * Containers of one test class on the engine's default network. A container ends by itself after two minutes and is
 * then removed by the engine, so that a test that was killed leaves nothing.
 */
public final class Containers implements Nodes {

    private static final String LIFETIME = "600";

    private final List<String> ids = new ArrayList<>();
    private final Images images;

    private Containers(Images images) {
        this.images = images;
    }

    /** Skips the test class, loudly, where no engine answers; with {@code -Dfaultline.docker=required} it fails there. */
    public static Containers orSkip() {
        Provisioner provisioner = Provisioner.ofThisMachine();
        if (!provisioner.engineAnswers()) {
            String loud = "SKIPPED: no Docker engine answers, so the node image is not tested (./faultline provision)";
            if ("required".equals(System.getProperty("faultline.docker"))) {
                Assertions.fail("-Dfaultline.docker=required, but no Docker engine answers: run ./faultline provision");
            }
            System.err.println(loud);
            Assumptions.abort(loud);
        }
        return new Containers(provisioner.settingUpMachine().provision(Progress.silent()));
    }

    @Override
    public String node() {
        return start(
                "--cap-add", "NET_ADMIN", "--cap-add", "SYS_PTRACE", "--entrypoint", "sleep", images.node(), LIFETIME);
    }

    @Override
    public String nodeWithDisk() {
        return nodeThatMounts();
    }

    /** The same, and it may use loop devices and their control device. */
    String nodeWithLoopDevices() {
        return nodeThatMounts("--device-cgroup-rule=b 7:* rwm", "--device-cgroup-rule=c 10:237 rwm");
    }

    private String nodeThatMounts(String... options) {
        Stream<String> common = Stream.of(
                "--device=/dev/fuse",
                "--cap-add=SYS_ADMIN",
                "--security-opt=apparmor=unconfined",
                "--entrypoint=sleep",
                images.node(),
                LIFETIME);
        return start(Stream.concat(Stream.of(options), common).toArray(String[]::new));
    }

    /** Starts a node as the harness does, with these keys in its environment. */
    String nodeWithKeys(String authorizedKey, String hostKey) {
        return start(
                "--cap-add",
                "NET_ADMIN",
                "--env",
                "FAULTLINE_AUTHORIZED_KEY=" + authorizedKey,
                "--env",
                "FAULTLINE_HOST_KEY=" + hostKey,
                images.node());
    }

    /** Starts Toxiproxy in the network namespace of a node. */
    void proxyOf(String node) {
        start("--network", "container:" + node, "--user", "7474", images.toxiproxy());
    }

    private String start(String... words) {
        // The soft limit of open files is that of Docker 29, on every engine.
        Stream<String> run = Stream.of("run", "--detach", "--rm", "--init", "--ulimit", "nofile=1024:4096");
        String id = docker(Stream.concat(run, Arrays.stream(words)).toArray(String[]::new));
        ids.add(id);
        return id;
    }

    String addressOf(String container) {
        return docker("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", container);
    }

    /** Both outputs share one pipe, since the engine's client may reorder what comes through two. */
    @Override
    public String on(String container, String line) {
        return docker("exec", container, "sh", "-c", "exec 2>&1\n" + line);
    }

    private static String docker(String... words) {
        try {
            List<String> command = new ArrayList<>(List.of("docker"));
            command.addAll(List.of(words));
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int exit = process.waitFor();
            if (exit != 0) {
                throw new AssertionError(command + " ended with " + exit + ": " + output);
            }
            return output;
        } catch (IOException e) {
            throw new AssertionError("docker " + String.join(" ", words), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        if (!ids.isEmpty()) {
            docker(Stream.concat(Stream.of("rm", "--force"), ids.stream()).toArray(String[]::new));
        }
    }
}
