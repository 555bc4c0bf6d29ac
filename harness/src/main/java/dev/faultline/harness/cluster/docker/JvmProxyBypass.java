package dev.faultline.harness.cluster.docker;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes connections to nodes bypass the JVM's configured proxies ({@code http.proxyHost}, {@code socksProxyHost} and so
 * on), which cannot reach containers. SSH, HTTP, gRPC, JDBC and all other users of the JDK's sockets consult the
 * default selector. For other destinations, this class delegates to the previous default selector.
 */
final class JvmProxyBypass extends ProxySelector {
    private static final Set<String> NODES = ConcurrentHashMap.newKeySet();

    private final @Nullable ProxySelector others;

    private JvmProxyBypass(@Nullable ProxySelector others) {
        this.others = others;
    }

    /** Bypasses the proxies for these destinations, each given as {@code host} or {@code host:port}. */
    static synchronized void to(Collection<String> nodes) {
        NODES.addAll(nodes);
        if (!(ProxySelector.getDefault() instanceof JvmProxyBypass)) {
            ProxySelector.setDefault(new JvmProxyBypass(ProxySelector.getDefault()));
        }
    }

    /** Stops bypassing the proxies for these destinations. */
    static void forget(Collection<String> nodes) {
        NODES.removeAll(List.copyOf(nodes));
    }

    @Override
    public List<Proxy> select(URI uri) {
        String host = String.valueOf(uri.getHost());
        if (others == null || NODES.contains(host) || NODES.contains(host + ":" + uri.getPort())) {
            return List.of(Proxy.NO_PROXY);
        }
        return others.select(uri);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress proxy, IOException failure) {
        if (others != null) {
            others.connectFailed(uri, proxy, failure);
        }
    }
}
