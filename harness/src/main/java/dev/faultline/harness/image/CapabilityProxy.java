package dev.faultline.harness.image;

import dev.faultline.harness.system.SystemUnderTest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dynamic proxy for a system whose capabilities are known only when it is built. The harness detects a capability by
 * its interface, so the proxy implements exactly the interfaces that apply.
 */
final class CapabilityProxy implements InvocationHandler {
    private final SystemUnderTest system;
    private final Map<Class<?>, Object> clients;

    private CapabilityProxy(SystemUnderTest system, Map<Class<?>, Object> clients) {
        this.system = system;
        this.clients = clients;
    }

    /**
     * Creates a system with these capabilities.
     *
     * @param system the delegate for every interface that it implements
     * @param clients the delegates for the services, by interface
     */
    static SystemUnderTest of(SystemUnderTest system, Map<Class<?>, Object> clients, Collection<Class<?>> abilities) {
        Set<Class<?>> all = new LinkedHashSet<>(abilities);
        all.add(SystemUnderTest.class);
        all.addAll(clients.keySet());
        return (SystemUnderTest) Proxy.newProxyInstance(
                loader(all, clients.values()),
                all.toArray(Class<?>[]::new),
                new CapabilityProxy(system, new LinkedHashMap<>(clients)));
    }

    /** Finds a class loader that sees all the interfaces. The user's loader sees both the user's and Faultline's. */
    private static @Nullable ClassLoader loader(Collection<Class<?>> all, Collection<Object> clients) {
        return Stream.concat(clients.stream(), all.stream())
                .map(any -> any instanceof Class<?> type ? type : any.getClass())
                .map(Class::getClassLoader)
                .filter(loader -> loader != null && all.stream().allMatch(type -> sees(loader, type)))
                .findFirst()
                .orElseGet(CapabilityProxy.class::getClassLoader);
    }

    private static boolean sees(ClassLoader loader, Class<?> type) {
        try {
            return Class.forName(type.getName(), false, loader) == type;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        Class<?> capability = method.getDeclaringClass();
        Object part = capability.isInstance(system)
                ? system
                : clients.entrySet().stream()
                        .filter(client -> capability.isAssignableFrom(client.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("no delegate implements " + method));
        try {
            return method.invoke(part, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
