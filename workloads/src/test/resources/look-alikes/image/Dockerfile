# Images with the traits of well-known ones. LookAlikeImagesIT runs them.
ARG BASE=debian:bookworm-slim

FROM ${BASE} AS tools
RUN apt-get update -q && apt-get install -q -y --no-install-recommends musl-tools busybox-static tini
COPY store.c /
RUN musl-gcc -O1 -o /store-musl store.c && musl-gcc -O1 -static -o /store-static store.c \
 && mkdir -p /small/bin /small/lib /small/etc /small/data /small/tmp /empty && chmod 1777 /small/tmp /small/data \
 && cp /bin/busybox /small/bin && for name in $(busybox --list); do [ $name = busybox ] || ln -s busybox /small/bin/$name; done \
 && cp -L /lib/ld-musl-*.so.1 /small/lib && cp /store-musl /small/bin/store && cp /usr/bin/tini-static /small/bin/tini \
 && printf 'root:x:0:0::/:/bin/sh\napp:x:1000:1000::/:/bin/sh\n' > /small/etc/passwd && printf 'root:x:0:\napp:x:1000:\n' > /small/etc/group

# musl and BusyBox, without bash or glibc
FROM scratch AS alpine
COPY --from=tools /small /
ENV DATA=/data
EXPOSE 8080
CMD ["store"]

# One static program, no shell, no /etc/passwd, no /tmp
FROM scratch AS distroless
COPY --from=tools /store-static /store
COPY --from=tools --chown=65532:65532 /empty /data
ENV DATA=/data
VOLUME /data
USER 65532:65532
EXPOSE 8080
ENTRYPOINT ["/store"]

FROM ${BASE} AS servers
RUN mkdir -p /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive apt-get install -q -y -o Dpkg::Options::=--force-confold --no-install-recommends \
      postgresql-common redis-server nginx-light gosu \
 && cd /tmp && apt-get install -q -y --no-install-recommends postgresql-client-15 libxslt1.1 libxml2 \
 && apt-get download postgresql-15 && dpkg -x postgresql-15_*.deb / && rm -rf /tmp/*.deb /var/lib/apt/lists/*

# Starts as root, drops to a user, initialises with a temporary server, and keeps its data below the volume
FROM servers AS postgres
ENV PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/var/lib/postgresql/15/docker
RUN chmod 1777 /var/lib/postgresql && mkdir /docker-entrypoint-initdb.d
COPY postgres-entry /usr/local/bin/
VOLUME /var/lib/postgresql
STOPSIGNAL SIGINT
EXPOSE 5432
ENTRYPOINT ["postgres-entry"]
CMD ["postgres"]

# Starts as root in its volume, gives it to a user, and drops to that user
FROM servers AS redis
RUN install -d -o redis -g redis /data
COPY redis-entry /usr/local/bin/
VOLUME /data
WORKDIR /data
EXPOSE 6379
ENTRYPOINT ["redis-entry"]
CMD ["redis-server"]

# A user without a name, in the group root, and folders that belong to root
FROM servers AS bitnami-redis
RUN mkdir -p /bitnami/redis/data && chmod -R g+rwX /bitnami
USER 1001
EXPOSE 6379
CMD ["redis-server"]

# A master as root, workers as a user, logs through links, and SIGQUIT
FROM servers AS nginx
RUN ln -sf /dev/stdout /var/log/nginx/access.log && ln -sf /dev/stderr /var/log/nginx/error.log
STOPSIGNAL SIGQUIT
EXPOSE 80
CMD ["nginx", "-g", "daemon off;"]
