# CouchDB and curl from conda-forge. ./build-image downloads them and builds this file.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY --chown=nobody:nogroup . /opt/conda
ENV PATH=/opt/conda/bin:$PATH HOME=/data
RUN install -d -o nobody /data
USER nobody
