package dev.faultline.systems.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.ServerAddress;
import dev.faultline.clients.Login;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Clients of a MongoDB replica set. Each is connected to one member, and sends each request once. */
public final class MongoClients implements Registers.Offered, Sets.Offered, Transactions.Offered {
    private final Function<Node, InetSocketAddress> server;
    private final Login login;

    /** @param server returns the address at which this process reaches a node's server */
    public MongoClients(Function<Node, InetSocketAddress> server) {
        this(server, Login.NONE);
    }

    /** Clients with credentials or TLS. The user belongs to the database {@code admin}. */
    public MongoClients(Function<Node, InetSocketAddress> server, Login login) {
        this.server = server;
        this.login = login;
    }

    /** The options of these clients. */
    public static List<Option> options() {
        return ReadWriteConcerns.OPTIONS;
    }

    /**
     * MongoDB guarantees linearizable reads only of single documents, and secondaries refuse them. So even with the
     * strongest concerns, the final reads of a set only have to agree.
     */
    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return ReadWriteConcerns.areStrongest(options) ? ReadGuarantee.UNKNOWN : ReadGuarantee.MAY_BE_STALE;
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) throws Exception {
        return new MongoRegisters(connect(node, options, timeout));
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) throws Exception {
        return new MongoSets(connect(node, options, timeout));
    }

    @Override
    public Transactions transactions(Node node, Options options, Duration timeout) throws Exception {
        MemberConnection member = connect(node, options, timeout);
        try {
            member.createOnPrimary(List.of(MongoTransactions.ROWS, MongoTransactions.LISTS));
            return new MongoTransactions(member);
        } catch (IOException | DefiniteFailure | RuntimeException e) {
            member.close();
            throw e;
        }
    }

    private MemberConnection connect(Node node, Options options, Duration timeout) {
        return new MemberConnection(settings(node), ReadWriteConcerns.of(options, timeout), timeout);
    }

    private MongoClientSettings.Builder settings(Node node) {
        MongoClientSettings.Builder settings = MongoClientSettings.builder()
                .applyToClusterSettings(cluster -> cluster.hosts(List.of(new ServerAddress(server.apply(node)))));
        if (login.hasUser()) {
            char[] password = login.password().orElse("").toCharArray();
            settings.credential(
                    MongoCredential.createCredential(login.user().orElse(""), MemberConnection.ADMIN, password));
        }
        // The context checks the name of the service. The driver would check the address that it connects to.
        login.tls()
                .ifPresent(tls -> settings.applyToSslSettings(
                        ssl -> ssl.enabled(true).context(tls.context(node)).invalidHostNameAllowed(true)));
        return settings;
    }
}
