package dev.faultline.systems.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.systems.etcd.EtcdUpgradeRules.Told;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdVersionsTest {

    private static Told told(String reply) throws JsonProcessingException {
        return Told.parse(new ObjectMapper().readTree(reply));
    }

    @Test
    void members_have_settled_when_they_work_as_their_own_version_does() throws Exception {
        assertThat(told("{\"etcdserver\":\"3.5.36\",\"etcdcluster\":\"3.4.0\"}").isSettled())
                .isFalse();
        assertThat(told("{\"etcdserver\":\"3.5.36\",\"etcdcluster\":\"not_decided\"}")
                        .isSettled())
                .isFalse();
        assertThat(told("{\"etcdserver\":\"3.6.17\",\"etcdcluster\":\"3.6.0\",\"storage\":\"3.6.0\"}"))
                .isEqualTo(new Told("3.6.17", "3.6.0", "3.6.0"))
                .matches(Told::isSettled);
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.23, 3.5.36, ''",
        "3.5.36, 3.6.17, ''",
        "3.6.1, 3.6.17, ''",
        "3.4.23, 3.6.17, only to the next minor version",
        "3.6.17, 3.5.36, only to the next minor version",
        "3.5.12, 3.6.17, 3.5.26 or later",
        "3.4.23, '', does not report a version"
    })
    void only_changes_that_etcd_allows_are_begun(String now, String next, String hindrance) {
        String program = next.isEmpty() ? "usage" : "etcd Version: " + next + "\nGit SHA: 1\n";
        assertThat(EtcdUpgradeRules.hindrance(now, program).orElse("")).contains(hindrance);
        assertThat(EtcdUpgradeRules.hindrance(now, program)).matches(why -> why.isEmpty() == hindrance.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"3.4.23,4", "3.10.1,10", "3.6.0-rc.1,6", "not_decided,-1", "'',-1"})
    void the_minor_version_is_what_decides(String version, int minor) {
        assertThat(EtcdUpgradeRules.minor(version)).isEqualTo(minor);
    }
}
