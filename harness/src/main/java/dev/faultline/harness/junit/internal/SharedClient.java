package dev.faultline.harness.junit.internal;

import dev.faultline.harness.client.Service;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.system.SystemUnderTest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one object the client of every process of a run. A process that ends after an error does not close it. */
public final class SharedClient implements AutoCloseable {
    /**
     * Common pools wait 30 s for a connection. A shorter timeout would hide what the application does then, such as
     * acknowledging a write that it never made.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(35);

    private final SystemUnderTest system;
    private final Class<?> service;
    private final Class<?> offered;
    private final Opener opener;
    private volatile @Nullable Service client;

    /** Creates the client when the system is ready. */
    public interface Opener {
        Service open(Cluster cluster) throws Exception;
    }

    /** @throws IllegalArgumentException if the workload does not call a client interface directly */
    public SharedClient(SystemUnderTest system, Workload<?> workload, Opener opener) {
        this.system = system;
        this.opener = opener;
        this.offered = Stream.of(workload.getClass().getMethods())
                .filter(method -> method.getName().equals("open"))
                .flatMap(method -> Stream.of(method.getReturnType().getClasses()))
                .filter(type -> type.getSimpleName().equals("Offered"))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "workload: " + workload.name()
                                        + " cannot share one client; use one that calls an interface such as Sets, Counters or Registers"));
        this.service = Objects.requireNonNull(offered.getEnclosingClass());
    }

    /** The same system, except that it offers this client. The harness finds capabilities by their interfaces. */
    public SystemUnderTest system() {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(offered));
        addPublicInterfaces(system.getClass(), all);
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return (SystemUnderTest) Proxy.newProxyInstance(loader, all.toArray(Class<?>[]::new), this::invoke);
    }

    private static void addPublicInterfaces(Class<?> type, Set<Class<?>> all) {
        if (type.isInterface() && Modifier.isPublic(type.getModifiers())) {
            all.add(type);
        }
        Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                .forEach(parent -> addPublicInterfaces(parent, all));
    }

    private @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        Class<?> owner = method.getDeclaringClass();
        // The guarantees of the system's own client say nothing about the application.
        if (owner.isInterface() && owner.isAssignableFrom(offered)) {
            if (method.getReturnType().equals(service)) {
                return unclosable(Objects.requireNonNull(client, "the application has not been started"));
            }
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (method.getName().equals("usualOpTimeout")) {
            return system.usualOpTimeout().or(() -> Optional.of(TIMEOUT));
        }
        Object result = forward(system, method, arguments);
        if (method.getName().equals("onceUp") && client == null) {
            client = opener.open((Cluster) Objects.requireNonNull(arguments)[0]);
        }
        return result;
    }

    private Object unclosable(Service open) {
        return Proxy.newProxyInstance(
                service.getClassLoader(),
                new Class<?>[] {service},
                (proxy, method, arguments) ->
                        method.getName().equals("close") ? null : forward(open, method, arguments));
    }

    private static @Nullable Object forward(Object target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Closes the client, so that the next run creates another. */
    @Override
    public void close() {
        Service open = client;
        client = null;
        if (open != null) {
            open.close();
        }
    }
}
