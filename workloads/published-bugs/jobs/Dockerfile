# Redis, and a service on a release of a job library. ../build-image downloads the library first.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends python3 redis-server \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY wheel ./
# Compiled modules make each start quicker.
RUN python3 -m compileall -q -j 0 .
COPY *.py ./
ARG VERSION
ENV VERSION=${VERSION} PYTHONUNBUFFERED=1
