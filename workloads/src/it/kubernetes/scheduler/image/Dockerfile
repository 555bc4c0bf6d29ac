ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN apt-get update -q && apt-get install -q -y --no-install-recommends python3 && rm -rf /var/lib/apt/lists/*
RUN mkdir -p /usr/share/man/man1 && apt-get update -q \
 && apt-get install -q -y --no-install-recommends python3-kazoo zookeeper && rm -rf /var/lib/apt/lists/*
COPY tasks.py /app/
ENV PYTHONUNBUFFERED=1
USER nobody
