# A Faultline node: Debian with sshd, what cuts and measures its network, and the systems under test.
# It does nothing by itself but listen for SSH. Run it with --init (reaps what killed systems leave) and
# --cap-add NET_ADMIN (iptables) --cap-add SYS_PTRACE (clocks); see README.md for the environment it takes.
ARG BASE=debian:bookworm-slim

FROM ${BASE} AS build
ENV DEBIAN_FRONTEND=noninteractive
RUN apt-get update -q \
 && apt-get install -q -y --no-install-recommends gcc libc6-dev libfuse3-dev pkg-config \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/*
COPY probe /src/probe
RUN gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -pthread -o /faultline-probe /src/probe/*.c \
 && strip /faultline-probe \
 && /faultline-probe now
COPY clock /src/clock
RUN cd /src/clock && if [ -f "$(uname -m).S" ]; then \
      gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -o /faultline-clock main.c call.c family.c target.c vdso.c "$(uname -m)".[cS] \
      && strip /faultline-clock; \
    else \
      cp refusal /faultline-clock && chmod 755 /faultline-clock; \
    fi
COPY disk /src/disk
RUN gcc -std=gnu11 -O2 -Wall -Wextra -Werror -Wno-format-truncation -static -pthread $(pkg-config --cflags fuse3) \
      -o /faultline-disk /src/disk/*.c $(pkg-config --libs --static fuse3) \
 && strip /faultline-disk
# What runs in other images is a volume of theirs.
COPY guest /src/guest
RUN mkdir -p /guest/scratch && chmod 1777 /guest/scratch \
 && gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -o /guest/faultline-gate /src/guest/gate.c \
 && gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -o /guest/faultline-greedy-reader /src/guest/reader.c \
 && gcc -std=gnu11 -O2 -Wall -Wextra -Werror -static -o /faultline-graft /src/guest/graft.c \
 && strip /guest/faultline-* /faultline-graft

FROM ${BASE}
ENV DEBIAN_FRONTEND=noninteractive
# 101 is "action forbidden by policy": no package starts a service, now or later. Nobody reads manuals here, but
# some packages link into man1 when they are set up.
RUN printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d \
 && chmod 755 /usr/sbin/policy-rc.d \
 && printf 'path-exclude=/usr/share/%s/*\n' man doc locale > /etc/dpkg/dpkg.cfg.d/lean \
 && mkdir -p /usr/share/man/man1 \
 && apt-get update -q \
 && apt-get install -q -y --no-install-recommends \
      openssh-server iptables iproute2 procps ca-certificates \
      etcd-server etcd-client \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt/* /var/log/dpkg.log \
      /etc/ssh/ssh_host_* /etc/update-motd.d /etc/motd \
 && mkdir -p -m 755 /run/sshd /run/faultline \
 && mkdir -p -m 700 /root/.ssh
COPY --from=build /faultline-probe /faultline-clock /faultline-disk /faultline-graft /usr/local/bin/
COPY --from=build /guest /opt/faultline
COPY sshd_config /etc/ssh/sshd_config
COPY faultline-node faultline-trial faultline-guest /usr/local/bin/
RUN chmod 755 /usr/local/bin/faultline-node /usr/local/bin/faultline-trial /usr/local/bin/faultline-guest && chmod 644 /etc/ssh/sshd_config
LABEL dev.faultline.image=node
EXPOSE 22
ENTRYPOINT ["/usr/local/bin/faultline-node"]
