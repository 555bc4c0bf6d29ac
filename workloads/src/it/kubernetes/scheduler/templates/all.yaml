{{- $replicas := dict "scheduler" 3 "worker" 1 "zookeeper" 1 }}
{{- range $name, $count := $replicas }}
{{- $port := ternary 2181 8080 (eq $name "zookeeper") }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec:
  clusterIP: None
  selector: {app: {{ $name }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}}
spec:
  serviceName: {{ $name }}
  replicas: {{ $count }}
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      containers:
        - name: {{ $name }}
          image: faultline/example-scheduler:1
          imagePullPolicy: Never
          {{- if eq $name "zookeeper" }}
          command: [java, -Xmx128m, -XX:TieredStopAtLevel=1, -Dzookeeper.admin.enableServer=false, -cp, /usr/share/java/zookeeper.jar]
          # The last argument is the tick in milliseconds. A session lasts at least two ticks.
          args: [org.apache.zookeeper.server.ZooKeeperServerMain, "2181", /tmp/zookeeper, "500"]
          {{- else }}
          command: [python3, /app/tasks.py, {{ $name }}]
          env: [{name: FENCING, value: {{ $.Values.fencing | quote }}}]
          {{- end }}
          ports: [{containerPort: {{ $port }}}]
          readinessProbe: {tcpSocket: {port: {{ $port }}}, periodSeconds: 2}
{{- end }}
