package dev.faultline.systems.redis;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisURIHelper;

/**
 * How this process reaches one server, and as which user.
 *
 * @param tls empty for plain TCP
 */
record RedisEndpoint(
        HostAndPort address,
        int database,
        @Nullable String user,
        @Nullable String password,
        Optional<SSLSocketFactory> tls) {

    /** @param url {@code redis://user:password@host:port/database}; user, password and database may be left out */
    static RedisEndpoint at(URI url) {
        return at(url, Optional.empty());
    }

    static RedisEndpoint at(URI url, Optional<SSLSocketFactory> tls) {
        return new RedisEndpoint(
                new HostAndPort(url.getHost(), url.getPort()),
                JedisURIHelper.getDBIndex(url),
                JedisURIHelper.getUser(url),
                JedisURIHelper.getPassword(url),
                tls);
    }

    RedisEndpoint as(String otherUser, String otherPassword) {
        return new RedisEndpoint(address, database, otherUser, otherPassword, tls);
    }

    /** Connects and logs in. The driver neither announces its name nor asks for RESP3, which would take additional requests. */
    @SuppressWarnings("deprecation") // SslOptions, the replacement, cannot take a trust manager.
    Jedis open(Duration timeout) {
        DefaultJedisClientConfig.Builder settings = DefaultJedisClientConfig.builder()
                .user(user)
                .password(password)
                .database(database)
                .connectionTimeoutMillis((int) timeout.toMillis())
                .socketTimeoutMillis((int) timeout.toMillis())
                .clientSetInfoConfig(ClientSetInfoConfig.DISABLED);
        try {
            settings.serverDefaultProtocol();
        } catch (NoSuchMethodError ignored) {
            // An older Jedis, which a user's build may select, keeps the server's protocol by default.
        }
        // Our trust manager checks the server's name. By default, the driver would also check the address of the proxy.
        tls.ifPresent(sockets -> settings.ssl(true).sslSocketFactory(sockets).sslParameters(new SSLParameters()));
        Jedis jedis = new Jedis(address, settings.build());
        try {
            jedis.connect();
            return jedis;
        } catch (RuntimeException e) {
            jedis.close();
            throw e;
        }
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
