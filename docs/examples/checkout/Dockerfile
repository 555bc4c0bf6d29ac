ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends python3-pytest sqlite3 \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY server.py test_orders.py ./
