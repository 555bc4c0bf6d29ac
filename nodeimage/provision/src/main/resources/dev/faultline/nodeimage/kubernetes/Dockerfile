# A node of the local Kubernetes cluster. The node image supplies etcd, iptables and openssl.
ARG BASE
FROM ${BASE}
RUN apt-get update -q \
 && apt-get install -q -y --no-install-recommends containerd runc containernetworking-plugins conntrack catatonit \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt/* /var/log/dpkg.log
COPY conda/bin /usr/local/bin
COPY kubernetes-* /usr/local/sbin/
RUN chmod 755 /usr/local/sbin/kubernetes-*
ENV KUBECONFIG=/shared/keys/kubeconfig
# containerd's overlayfs cannot be stacked on Docker's.
VOLUME /var/lib/containerd /var/lib/kubelet
ENTRYPOINT ["kubernetes-node"]
