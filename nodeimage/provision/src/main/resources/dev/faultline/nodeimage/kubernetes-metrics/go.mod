// The program that is built for the metrics server of the local Kubernetes cluster.
module metrics

go 1.26.0

tool sigs.k8s.io/metrics-server/cmd/metrics-server

require sigs.k8s.io/metrics-server v0.8.1
