# Consul's release from conda-forge. ./build-image downloads it and builds this file.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY consul /usr/local/bin/
RUN install -d -o nobody /data
USER nobody
