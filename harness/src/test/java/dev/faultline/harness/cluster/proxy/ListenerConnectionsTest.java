package dev.faultline.harness.cluster.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerConnectionsTest {
    private static ListenerConnections host(String local, String remote, int pid, int bytes) {
        return ListenerConnections.parse("""
            LISTEN 0 128 *:2379 *:* users:(("db",pid=7,fd=3),("systemd",pid=1,fd=9))
            \t cubic cwnd:10
            LISTEN 0 128 *:23790 *:* users:(("backup",pid=8,fd=3))
            \t cubic cwnd:10
            ESTAB  0 0 %s %s users:(("any",pid=%d,fd=4))
            \t cubic bytes_acked:5 bytes_received:%d segs_out:3
            """.formatted(local, remote, pid, bytes), Set.of(2379));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        IPv4,                 192.0.2.1, 192.0.2.2, 7, 7, 11, true
        IPv6,                 [fd00::1], [fd00::2], 7, 7, 11, true
        idle,                 192.0.2.1, 192.0.2.2, 7, 7, 10, false
        to other software,    192.0.2.1, 192.0.2.2, 8, 7, 11, false
        from other software,  192.0.2.1, 192.0.2.2, 7, 8, 11, false
        systemd,              192.0.2.1, 192.0.2.2, 1, 1, 11, false
        loopback,             127.0.0.1, 127.0.0.1, 7, 7, 11, false
        """)
    void only_new_data_between_the_services_of_two_hosts_counts(
            String name, String here, String there, int receiverPid, int senderPid, int bytes, boolean counts) {
        String local = here + ":7000";
        String remote = there + ":41000";
        ListenerConnections earlier = host(local, remote, receiverPid, 10);
        ListenerConnections now = host(local, remote, receiverPid, bytes);

        assertThat(now.receivingFrom(host(remote, local, senderPid, 0), earlier).isPresent())
                .isEqualTo(counts);
    }
}
