#!/bin/sh
# What KafkaContainer expects at /etc/kafka/docker/run: a broker configured by KAFKA_* variables.
set -e
env | sed -n 's/^KAFKA_//p' | while IFS='=' read -r key value; do echo "$(echo "$key" | tr '[:upper:]_' '[:lower:].')=$value"; done >/tmp/server.properties
[ -d /tmp/kafka-logs ] || java @/opt/kafka/java.options kafka.tools.StorageTool format -t "$CLUSTER_ID" -c /tmp/server.properties
exec java @/opt/kafka/java.options kafka.Kafka /tmp/server.properties
