package dev.faultline.harness.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlainWordsTest {
    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final String DIGITS = "0123456789";
    private static final String ALPHANUMERIC = LOWER + "ABCDEFGHIJKLMNOPQRSTUVWXYZ" + DIGITS;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10737418240",
                "512mb 30000ms 0.25 172.18.0.2:5432 2026-01-01T00:00:00Z",
                "python3 /app/manage.py runserver 0.0.0.0:8000",
                "redis-server --appendfsync everysec --maxmemory-policy allkeys-lru",
                "-Xmx512m -Xms1024M -XX:+UseG1GC -XX:+HeapDumpOnOutOfMemoryError -Dlog4j2.level=WARN",
                "--character-set-server=utf8mb4 --default-authentication-plugin=caching_sha2_password",
                "postgresql://shop@db:5432/orders?sslmode=disable",
                "PLAINTEXT://kafka1:9092,CONTROLLER://localhost:9093",
                "1@kafka1:9093,2@kafka2:9093",
                "http://web.default.svc.cluster.local/healthcheck http://127.0.0.1:8080/",
                "org.apache.kafka.common.serialization.StringDeserializer",
                "elasticsearch zookeeper cockroachdb pgbouncer rabbitmq memcached keycloak clickhouse",
                "visibility frequently libnetwork RedisBuffer AppleWebKit xforwarded",
                "Tom&Jerry $HostName $host$request_uri %Y-%m-%dT%H:%M:%S",
                "TLSv1.2,TLSv1.3 en_US.UTF-8 Europe/Berlin linux/amd64 scram-sha-256 rabbit@node1",
                "redis-cli -h store -p 6379 info | grep -c '^role:master' # at 80%",
                "until pg_isready -h db >/dev/null 2>&1; do sleep 1; done"
            })
    void numbersWordsAndTheAddressesOfTheStackStayReadable(String text) {
        assertThat(PlainWords.ANY.privateIn(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
        serve admin Wq7literal4Zr --port 80             § Wq7literal4Zr
        --licence=Wq7literal4Zr                         § Wq7literal4Zr
        sh -c 'A=Wq7literal4Zr;run'                     § Wq7literal4Zr
        <from>Wq7literal4Zr</from>                      § Wq7literal4Zr
        http://web:8080/hooks/Wq7literal4Zr?retry=3     § Wq7literal4Zr
        post https://hooks.example.test/orders, once    § https://hooks.example.test/orders
        mail ann@example.test now                       § ann@example.test
        id 123e4567-e89b-12d3-a456-426614174000         § 123e4567-e89b-12d3-a456-426614174000
        card 4000123412341234                           § 4000123412341234
        with ab/K7MDENG/bPxRf9CY==                      § ab/K7MDENG/bPxRf9CY==
        with k#9Fq!2x@Lm                                § k#9Fq!2x@Lm
        with Kq$vO@Ze&wix                               § Kq$vO@Ze&wix
        --licence=Kq$vO@Ze&wix                          § Kq$vO@Ze&wix
        with Summer2024                                 § Summer2024
        """)
    void anyOtherWordIsPrivateAndTheRestOfItsTextIsNot(String text, String word) {
        assertThat(PlainWords.ANY.privateInText(text)).first().isEqualTo(word);
    }

    @Test
    void aValueOfShortOddWordsIsPrivateAsAWhole() {
        assertThat(PlainWords.ANY.privateIn("a3F9 k2M1 9xQ7")).containsExactly("a3F9 k2M1 9xQ7");
    }

    @Test
    void whatIsPublicStaysReadableButDoesNotCoverALongerValue() {
        PlainWords words = new PlainWords(List.of("shop:3f2a9c1d", "db.corp.test", "GET https://docs.example.test/a"));

        assertThat(words.privateIn("3f2a9c1d http://db.corp.test/orders https://docs.example.test/a"))
                .isEmpty();
        assertThat(words.privateIn("3f2a9c1d7e")).containsExactly("3f2a9c1d7e");
        assertThat(words.privateIn("https://docs.example.test/b")).isNotEmpty();
    }

    @Test
    void symbolsDoNotMakeARandomValueLookPlain() {
        String alphabet = ALPHANUMERIC + "!@#$%^&*";
        Random random = new Random(12);

        Stream<String> values = Stream.generate(() -> random.ints(12, 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining()));

        assertThat(values.limit(2000).filter(PlainWords.ANY::isPlain)).hasSizeLessThan(20);
    }

    /** A short random value can look like a word. The manual states these rates. */
    @ParameterizedTest
    @CsvSource({"mixed, 12, 20", "mixed, 16, 4", "mixed, 24, 0", "lower, 16, 4", "hex, 16, 2", "hex, 32, 0"})
    void fewOfTenThousandRandomValuesLookPlain(String kind, int length, long allowed) {
        String alphabet = kind.equals("mixed") ? ALPHANUMERIC : (kind.equals("hex") ? "abcdef" : LOWER) + DIGITS;
        Random random = new Random(length);

        long plain = Stream.generate(() -> random.ints(length, 0, alphabet.length())
                        .mapToObj(at -> alphabet.substring(at, at + 1))
                        .collect(Collectors.joining()))
                .limit(10_000)
                .filter(PlainWords.ANY::isPlain)
                .count();

        assertThat(plain).isLessThanOrEqualTo(allowed);
    }
}
