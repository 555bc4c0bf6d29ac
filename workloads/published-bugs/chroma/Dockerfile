# A Chroma release. ../build-image downloads its wheel and Python first.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY conda /opt/conda
COPY wheel/chromadb_rust_bindings /opt/chroma/chromadb_rust_bindings
ENV PYTHONPATH=/opt/chroma
STOPSIGNAL SIGINT
# The wheel's own command would import the Python client too, with all its libraries.
ENTRYPOINT ["/opt/conda/bin/python3", "-c", "import sys, chromadb_rust_bindings as server; server.cli(['chroma'] + sys.argv[1:])"]
