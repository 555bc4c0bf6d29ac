{{- if not (.Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget") }}{{ fail "helm was not told the cluster's kinds" }}{{ end }}
apiVersion: v1
kind: Secret
metadata:
  name: login
  annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: "-1"}
stringData: {word: made-up-{{ randAlphaNum 12 }}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: before
  annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        # It fails if the Service is created before it has ended.
        - {name: check, image: faultline/etcd, imagePullPolicy: Never, command: [sh, -c, "{{ .Values.before | default "sleep 3; ! getent hosts front" }}"]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: after
  annotations: {helm.sh/hook: post-install}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: login
          image: faultline/etcd
          imagePullPolicy: Never
          env: [{name: ETCDCTL_ENDPOINTS, value: "http://a.etcd:2379"}, {name: WORD, valueFrom: {secretKeyRef: {name: login, key: word}}}]
          command: [sh, -c, 'until etcdctl endpoint health; do sleep 1; done; echo "setting $WORD"; etcdctl user add "root:$WORD" && etcdctl auth enable']
---
apiVersion: v1
kind: Service
metadata: {name: front}
spec: {selector: {store: none}, ports: [{port: 2379}]}
---
apiVersion: v1
kind: Service
metadata:
  name: etcd
  annotations:
spec: {clusterIP: None, publishNotReadyAddresses: yes, selector: {store: main}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: faultline.test/v1
kind: Store
metadata: {name: main}
spec:
  members: [a, b, c]
  pod:
    metadata: {labels: {store: main, role: follower}}
    spec:
      subdomain: etcd
      terminationGracePeriodSeconds: 5
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - name: etcd
          image: faultline/etcd
          imagePullPolicy: Never
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          volumeMounts: [{name: data, mountPath: /data}]
          command:
            - etcd
            - --name=$(POD)
            - --data-dir=/data/$(POD)
            - --bcrypt-cost=4
            # Faultline's sshd would take this port.
            - --listen-metrics-urls=http://0.0.0.0:17422
            - --listen-client-urls=http://0.0.0.0:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --advertise-client-urls=http://$(POD).etcd:2379
            - --initial-advertise-peer-urls=http://$(POD).etcd:2380
            - --initial-cluster=a=http://a.etcd:2380,b=http://b.etcd:2380,c=http://c.etcd:2380
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: {{ .Release.Namespace }}}]
---
apiVersion: v1
kind: Pod
metadata: {name: operator}
spec:
  containers:
    - name: operator
      image: faultline.test/tools:1
      command: [bash, -c, {{ .Files.Get "operator.sh" | replace "$" "$$" | quote }}]
---
# As in many charts, this policy lets the pods connect to anything.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: store}
spec:
  podSelector: {matchLabels: {store: main}}
  policyTypes: [Egress]
  egress: [{}]
