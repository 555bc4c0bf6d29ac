package dev.faultline.systems.zookeeper;

import dev.faultline.clients.Login;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * How this process reaches one server.
 *
 * @param address {@code host:port}
 * @param tls empty for plain TCP
 */
record ZooKeeperEndpoint(String address, Login login, Optional<SSLSocketFactory> tls) {
    static ZooKeeperEndpoint plain(String address) {
        return new ZooKeeperEndpoint(address, Login.NONE, Optional.empty());
    }

    /** A new relay for one session; empty if the driver can connect directly. */
    Optional<LoopbackRelay> relay(Duration timeout) throws IOException {
        return tls.isPresent() || login.hasUser()
                ? Optional.of(new LoopbackRelay(this, false, timeout))
                : Optional.empty();
    }
}
