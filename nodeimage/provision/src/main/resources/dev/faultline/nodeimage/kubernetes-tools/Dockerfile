# The tools image: what Faultline runs inside a Kubernetes cluster, in ephemeral containers and in its own pods.
ARG BASE
ARG TOXIPROXY
FROM ${TOXIPROXY} AS toxiproxy

FROM ${BASE} AS build
RUN apt-get update -q && apt-get install -q -y --no-install-recommends gcc libc6-dev
COPY signal.c /src/
RUN gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -s -o /faultline-signal /src/signal.c

FROM ${BASE}
RUN apt-get update -q \
 && apt-get install -q -y --no-install-recommends curl jq socat conntrack \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt/* /var/log/dpkg.log
# The relay pod runs sshd as this user, and sshd accepts only an account that is not locked.
RUN useradd --uid 47475 --shell /bin/sh --password '*' --no-create-home --home-dir /tmp relay
COPY --from=toxiproxy /toxiproxy /usr/local/bin/
COPY --from=build /faultline-signal /usr/local/bin/
