# One image for all tiers. The node image of PostgreSQL is a quicker base.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends \
    nginx-light postgresql-15 python3-psycopg python3-redis redis-server \
 && rm -rf /var/lib/apt/lists/*
ENV PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/var/lib/postgresql/shop PYTHONUNBUFFERED=1
RUN runuser -u postgres -- initdb --no-sync -U shop -E UTF8 -A trust && echo 'host all all all trust' >> $PGDATA/pg_hba.conf
ENTRYPOINT []
WORKDIR /app
COPY *.py nginx.conf ./
