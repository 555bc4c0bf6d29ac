package com.example.orders;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Write;
import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.junit.ChaosContainers;
import dev.faultline.workloads.set.GrowOnlySet;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.jdbc.core.JdbcTemplate;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;

@SpringBootTest
@Testcontainers
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShipmentsIT {
    static ChaosContainers chaos = new ChaosContainers();

    @Container
    @ServiceConnection
    static PostgreSQLContainer db = chaos.add("db", new PostgreSQLContainer("postgres:17"));

    @Container
    static KafkaContainer kafka = chaos.add("kafka", new KafkaContainer("apache/kafka:4.1.0"));

    @Autowired
    JdbcTemplate jdbc;

    Shipments shipments;

    @BeforeEach
    void start(TestInfo test) {
        jdbc.execute("truncate orders, outbox");
        shipments = new Shipments(
                jdbc,
                kafka.getBootstrapServers(),
                test.getTestMethod().orElseThrow().getName());
    }

    @AfterEach
    void stop() {
        shipments.close();
    }

    private Chaos crashes(Write place) {
        return chaos.test(new GrowOnlySet(), Sets.of(place, shipments::announced))
                .faults("kill@kafka")
                .rate(50)
                .timeLimit(Duration.ofSeconds(12));
    }

    @Test
    @Order(1)
    void aDualWriteLosesMessages() throws Exception {
        assertThat(crashes(shipments::placeWithDualWrite).expect("invalid").run())
                .because("were lost");
    }

    @Test
    @Order(2)
    void anOutboxLosesNone() throws Exception {
        crashes(shipments::placeWithOutbox).run();
    }

    @Test
    @Order(3)
    void anOrdinaryTestFindsHealthyContainers() {
        shipments.placeWithDualWrite(7);
        shipments.close();

        assertThat(jdbc.queryForList("select id from orders", Long.class)).containsExactly(7L);
        assertThat(shipments.announced()).containsExactly(7L);
    }
}
