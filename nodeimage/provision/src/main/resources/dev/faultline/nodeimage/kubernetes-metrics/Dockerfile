# The metrics server of the local Kubernetes cluster, which autoscalers need.
ARG BASE
FROM ${BASE}
COPY bin/metrics-server /usr/local/bin/
