apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: app}
  ports: [{port: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: app}}
  {{- if .Values.graceful }}
  # An old pod stops only after its successor is ready.
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  {{- end }}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
        - name: app
          image: faultline/shop-app
          imagePullPolicy: Never
          ports: [{containerPort: 8080}]
          env:
            - {name: MONGO_URL, value: "mongodb://db"}
          {{- if .Values.graceful }}
            # After SIGTERM, the server finishes its requests and asks its clients to reconnect.
            - {name: DRAIN_SECONDS, value: "5"}
          # The Service sends no connection to a pod that does not listen yet.
          readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 1, timeoutSeconds: 2}
          # SIGTERM waits until every node has removed the pod from the Service.
          lifecycle: {preStop: {sleep: {seconds: 3}}}
          {{- end }}
