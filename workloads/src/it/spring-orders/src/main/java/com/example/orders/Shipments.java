package com.example.orders;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stores an order in PostgreSQL and announces it on a Kafka topic, either directly or through an outbox. */
public class Shipments implements AutoCloseable {
    private final JdbcTemplate jdbc;
    private final String brokers;
    private final String topic;
    private final KafkaProducer<Long, Long> producer;
    private final ScheduledExecutorService relay = Executors.newSingleThreadScheduledExecutor();

    public Shipments(JdbcTemplate jdbc, String brokers, String topic) {
        this.jdbc = jdbc;
        this.brokers = brokers;
        this.topic = topic;
        this.producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", brokers, "request.timeout.ms", 2000, "delivery.timeout.ms", 3000),
                new LongSerializer(),
                new LongSerializer());
        producer.partitionsFor(topic); // creates the topic
        relay.scheduleWithFixedDelay(this::drainOutbox, 0, 200, TimeUnit.MILLISECONDS);
    }

    /** The order is committed even if its message is never delivered. */
    public void placeWithDualWrite(long id) {
        jdbc.update("insert into orders values (?)", id);
        send(id);
    }

    public void placeWithOutbox(long id) {
        jdbc.update("with placed as (insert into orders values (?) returning id) insert into outbox table placed", id);
    }

    private Future<RecordMetadata> send(long id) {
        return producer.send(new ProducerRecord<>(topic, 0, id, id));
    }

    private void drainOutbox() {
        try {
            List<Long> ids = jdbc.queryForList("select id from outbox limit 1000", Long.class);
            for (Future<RecordMetadata> sent : ids.stream().map(this::send).toList()) {
                sent.get();
            }
            jdbc.batchUpdate(
                    "delete from outbox where id = ?",
                    ids.stream().map(id -> new Object[] {id}).toList());
        } catch (ExecutionException | RuntimeException e) {
            System.err.println("the relay will try again: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The orders on the topic. An outbox delivers at least once, so this consumer ignores duplicates. */
    public synchronized Set<Long> announced() {
        Set<Long> ids = new TreeSet<>();
        TopicPartition partition = new TopicPartition(topic, 0);
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", brokers, "fetch.max.wait.ms", 10),
                new LongDeserializer(),
                new LongDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(message -> ids.add(message.value()));
            }
        }
        return ids;
    }

    @Override
    public void close() {
        relay.shutdownNow();
        producer.close();
    }
}
