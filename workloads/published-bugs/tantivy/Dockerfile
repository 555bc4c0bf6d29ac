# A service on a release of Tantivy's Python package. ../build-image downloads the package and Python first.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY conda /opt/conda
COPY wheel server.py /opt/service/
STOPSIGNAL SIGINT
ENTRYPOINT ["/opt/conda/bin/python3", "/opt/service/server.py"]
