# A service on a release of PySyncObj. ../build-image downloads the library first.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends python3 \
 && rm -rf /var/lib/apt/lists/*
COPY wheel service.py /opt/service/
STOPSIGNAL SIGINT
ENTRYPOINT ["python3", "/opt/service/service.py"]
