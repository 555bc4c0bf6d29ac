# The metrics server runs on the first node, with the one certificate that all components of the local cluster share.
apiVersion: apps/v1
kind: Deployment
metadata: {name: metrics-server, namespace: kube-system}
spec:
  selector: {matchLabels: {app: metrics-server}}
  template:
    metadata: {labels: {app: metrics-server}}
    spec:
      nodeName: "@NODE@"
      terminationGracePeriodSeconds: 1
      volumes: [{name: keys, hostPath: {path: /shared/keys}}]
      containers:
        - name: metrics-server
          image: faultline.test/metrics-server:1
          imagePullPolicy: Never
          command:
            - metrics-server
            - --kubeconfig=/keys/kubeconfig
            - --authentication-kubeconfig=/keys/kubeconfig
            - --authorization-kubeconfig=/keys/kubeconfig
            - --authentication-skip-lookup
            - --client-ca-file=/keys/ca.crt
            - --cert-dir=/tmp
            - --kubelet-insecure-tls
            - --kubelet-preferred-address-types=InternalIP
            - --metric-resolution=10s
            - --kubelet-request-timeout=8s
          readinessProbe: {httpGet: {path: /readyz, port: 443, scheme: HTTPS}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: keys, mountPath: /keys, readOnly: true}]
---
apiVersion: v1
kind: Service
metadata: {name: metrics-server, namespace: kube-system}
spec:
  selector: {app: metrics-server}
  ports: [{port: 443}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec:
  group: metrics.k8s.io
  version: v1beta1
  service: {name: metrics-server, namespace: kube-system}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
