package dev.faultline.clients.internal.http;

import dev.faultline.clients.Login;
import dev.faultline.harness.cluster.Node;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * The server of one node.
 *
 * @param sockets empty for the JVM's own TLS settings, which check the host of the URL
 * @param headers those of every request, unless it sets them itself
 */
record ServerAddress(URI url, Optional<SSLSocketFactory> sockets, Map<String, String> headers) {

    /**
     * Servers compare the header {@code Host} with the name in the handshake, so both name the service.
     *
     * @param authorization the value of that header in every request
     */
    static ServerAddress of(URI url, Node node, Login login, Optional<String> authorization) {
        Map<String, String> headers = new HashMap<>();
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        headers.put(
                "Host",
                login.tls()
                        .map(tls -> tls.serverName(node))
                        .filter(name -> !name.contains(":"))
                        .map(name -> name + port)
                        .orElse(url.getRawAuthority()));
        authorization.ifPresent(value -> headers.put("Authorization", value));
        return new ServerAddress(url, login.tls().map(tls -> tls.sockets(node)), headers);
    }
}
