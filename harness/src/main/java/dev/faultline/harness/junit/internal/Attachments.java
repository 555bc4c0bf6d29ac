package dev.faultline.harness.junit.internal;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.Images;
import dev.faultline.harness.cluster.proxy.KernelClock;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.internal.TestcontainersVersion;
import dev.faultline.harness.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/** The containers of a test class and the proxies between them, across any number of starts and runs. */
public final class Attachments {
    /** The source address of a published port depends on the engine and on the host name that the client uses. */
    private static final String ANY_CLIENT = "0.0.0.0/0";

    private final Supplier<Images> images;
    private final KernelClock clock = new KernelClock(Clock.system());
    private final Map<String, GenericContainer<?>> added = new LinkedHashMap<>();
    private final Map<String, Attachment> attached = new LinkedHashMap<>();
    private @Nullable ProxiedNetwork network;

    /** @param images finds or builds the keeper's image and that of Toxiproxy */
    public Attachments(Supplier<Images> images) {
        this.images = images;
    }

    /** Makes the container attach itself whenever it starts. It replaces a stopped container of the same name. */
    public synchronized void add(String name, GenericContainer<?> container) {
        if (!name.matches("[a-zA-Z][\\w-]*") || name.matches("n\\d+|one|all|leader|minority|majority")) {
            throw new IllegalArgumentException(
                    "name: must be letters, digits, - and _, and not a target such as n1 or all, not \"" + name + "\"");
        }
        if (container.getContainerId() != null) {
            throw new IllegalArgumentException(
                    name + " cannot get faults: it has already started; add it before start()");
        }
        Attachment earlier = attached.get(name);
        if (earlier != null && earlier.isRunning()) {
            throw new IllegalArgumentException("name: another running container is called " + name);
        }
        try {
            new StartHooks(name, container, images, () -> attach(name, container, images.get())).install();
        } catch (LinkageError e) {
            throw new IllegalStateException(TestcontainersVersion.mismatch("CreateContainerCmdModifier"), e);
        }
        added.put(name, container);
    }

    private synchronized void attach(String name, GenericContainer<?> container, Images tools) {
        Attachment earlier = attached.get(name);
        if (earlier != null && earlier.isRunning()) {
            throw new IllegalArgumentException("name: another running container is called " + name);
        }
        Attachment fresh =
                Attachment.to(container, "n" + (List.copyOf(added.keySet()).indexOf(name) + 1), name, tools);
        Node node = fresh.node();
        Map<String, String> stopped = new HashMap<>();
        attached.values().stream().filter(other -> !other.isRunning()).forEach(other -> {
            other.shell().close();
            stopped.put(other.node().name(), other.node().address());
        });
        if (network == null || stopped.size() == attached.size()) {
            attached.clear();
            network = ProxiedNetwork.install(
                    List.of(node), ANY_CLIENT, fresh.member().ports(), clock);
        } else if (earlier != null) {
            stopped.put(node.name(), node.address());
            network.move(stopped);
            network.replace(List.of(node));
        } else if (stopped.isEmpty()) {
            network.join(node);
        } else {
            throw new IllegalStateException(
                    name + " cannot join while another added container is stopped; start that one first");
        }
        attached.put(name, fresh);
        List<Attachment> running =
                attached.values().stream().filter(Attachment::isRunning).toList();
        network.cover(Attachment.addresses(running));
    }

    /** The containers as they run now, for one run. */
    public synchronized AttachedSystem system() {
        List<Attachment> all = new ArrayList<>();
        for (String name : added.keySet()) {
            Attachment attachment = attached.get(name);
            if (attachment == null || !attachment.isRunning()) {
                throw new IllegalStateException(
                        name + " is not running: annotate it with @Container, or call its start()");
            }
            all.add(attachment);
        }
        if (network == null
                || all.stream().allMatch(each -> each.node().clientPort().isEmpty())) {
            throw new IllegalStateException(
                    "no container with an exposed port has been added: call add(name, container)");
        }
        return new AttachedSystem(List.copyOf(all), network, clock);
    }
}
