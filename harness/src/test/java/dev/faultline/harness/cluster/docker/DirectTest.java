package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DirectTest {
    private final ProxySelector before = ProxySelector.getDefault();

    @AfterEach
    void restore() {
        ProxySelector.setDefault(before);
    }

    /** As {@code -Dhttp.proxyHost} and {@code -DsocksProxyHost} have it, with a proxy that answers nobody. */
    private static final class Everything extends ProxySelector {
        @Override
        public List<Proxy> select(URI uri) {
            Proxy.Type type = "socket".equals(uri.getScheme()) ? Proxy.Type.SOCKS : Proxy.Type.HTTP;
            return List.of(new Proxy(type, InetSocketAddress.createUnresolved("127.0.0.1", 9)));
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
    }

    @Test
    void nodes_are_dialled_without_the_proxies_of_this_jvm_and_nobody_else() throws IOException {
        ProxySelector.setDefault(new Everything());
        try (FakeEngine node = new FakeEngine("1.41")) {
            List<String> endpoint = List.of("127.0.0.1:" + node.port());
            JvmProxyBypass.to(endpoint);

            assertThat(URI.create("http://" + endpoint.get(0) + "/_ping")
                            .toURL()
                            .openStream()
                            .readAllBytes())
                    .asString()
                    .isEqualTo("OK");
            try (Socket socket = new Socket("127.0.0.1", node.port())) {
                assertThat(socket.isConnected()).isTrue();
            }
            assertThat(typeFor("https://example.org/")).isEqualTo(Proxy.Type.HTTP);
            assertThat(typeFor("socket://127.0.0.1:22")).isEqualTo(Proxy.Type.SOCKS);

            JvmProxyBypass.forget(endpoint);
            assertThat(typeFor("http://" + endpoint.get(0))).isEqualTo(Proxy.Type.HTTP);
        }
    }

    @Test
    void an_address_of_a_node_is_direct_on_every_port() {
        ProxySelector.setDefault(new Everything());
        JvmProxyBypass.to(List.of("10.213.0.11"));

        assertThat(List.of("socket://10.213.0.11:22", "https://10.213.0.11:2379", "http://10.213.0.11:8474"))
                .allMatch(uri -> typeFor(uri) == Proxy.Type.DIRECT);
        JvmProxyBypass.forget(List.of("10.213.0.11"));
    }

    private static Proxy.Type typeFor(String uri) {
        return ProxySelector.getDefault().select(URI.create(uri)).get(0).type();
    }
}
