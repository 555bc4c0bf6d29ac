# The MongoDB release that conda.txt names, on top of a Faultline node.
ARG BASE
FROM ${BASE}
COPY conda /opt/conda
RUN ln -s /opt/conda/bin/mongod /opt/conda/bin/mongos /usr/local/bin/ && mongos --version
LABEL dev.faultline.image=node-mongodb
