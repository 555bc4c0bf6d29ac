package com.example.orders;

import dev.faultline.harness.junit.ChaosContainers;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

@SpringBootTest
@Testcontainers
class OrdersIT {
    static ChaosContainers chaos = new ChaosContainers();

    @Container
    @ServiceConnection
    static PostgreSQLContainer db = chaos.add("db", new PostgreSQLContainer("postgres:17"));

    @Autowired
    Orders orders;

    @Test
    void everyOrderIsStoredOnce() throws Exception {
        chaos.set(orders::place, orders::ids).run();
    }
}
