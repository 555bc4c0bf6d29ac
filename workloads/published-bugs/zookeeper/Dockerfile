# A ZooKeeper release on Java 8, or from 3.10 on Java 21. ../build-image downloads both first.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY conda /opt/conda
COPY lib /opt/zookeeper
COPY start mode /usr/local/bin/
HEALTHCHECK CMD mode
ENTRYPOINT ["start"]
