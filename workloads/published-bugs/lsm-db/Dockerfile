# A service on a release of the Python package lsm-db. ../build-image downloads the package and Python first.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY conda /opt/conda
# Compiled modules make each start quicker.
RUN /opt/conda/bin/python3 -c 'import http.server, json, typing, encodings.idna'
COPY wheel service.py store.py /opt/service/
STOPSIGNAL SIGINT
ENTRYPOINT ["/opt/conda/bin/python3", "/opt/service/store.py"]
