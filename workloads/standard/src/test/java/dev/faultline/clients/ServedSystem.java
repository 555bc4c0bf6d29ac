package dev.faultline.clients;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.SystemUnderTest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A system that is there already, with the abilities that a kind of client gives it. */
public final class ServedSystem implements SystemUnderTest {
    private final ClientKind kind;

    private ServedSystem(ClientKind kind) {
        this.kind = kind;
    }

    public static SystemUnderTest with(ClientKind kind) {
        ServedSystem plain = new ServedSystem(kind);
        List<Class<?>> abilities = new ArrayList<>(kind.services());
        abilities.add(SystemUnderTest.class);
        return (SystemUnderTest) Proxy.newProxyInstance(
                ServedSystem.class.getClassLoader(), abilities.toArray(new Class<?>[0]), (proxy, method, arguments) -> {
                    try {
                        return method.invoke(
                                kind.services().contains(method.getDeclaringClass()) ? kind.offered() : plain,
                                arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Override
    public String name() {
        return "served";
    }

    @Override
    public List<String> providers() {
        return List.of("loopback");
    }

    @Override
    public boolean dialsEndpoints() {
        return true;
    }

    @Override
    public List<Option> options() {
        return kind.options();
    }

    @Override
    public Ports ports() {
        return Ports.client(80);
    }

    @Override
    public String version(Node node) {
        return "1";
    }

    @Override
    public void start(Node node, Cluster cluster, Options options, boolean fresh) {}

    @Override
    public boolean ready(Node node) {
        return true;
    }

    @Override
    public Optional<Process> process(Node node) {
        return Optional.of(new Process(1, 1));
    }

    @Override
    public String recoveryCriterion() {
        return "always";
    }

    @Override
    public Optional<String> recovered(Cluster cluster, Duration patience) {
        return Optional.empty();
    }

    @Override
    public List<String> logs() {
        return List.of();
    }
}
