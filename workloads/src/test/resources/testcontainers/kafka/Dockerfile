# Stands in for the official image, so that the tests need no registry.
ARG BASE
FROM ${BASE}
COPY start.sh /etc/kafka/docker/run
USER nobody
ENTRYPOINT []
