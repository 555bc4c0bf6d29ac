# The programs that faults between tiers need, on top of a node image. Only a run with such a fault builds and uses it.
ARG BASE
FROM ${BASE}
RUN apt-get update -q \
 && apt-get install -q -y --no-install-recommends nftables conntrack haproxy dnsdist \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt/* /var/log/dpkg.log
