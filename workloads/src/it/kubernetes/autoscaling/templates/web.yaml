apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: faultline/example-autoscaling:1
          imagePullPolicy: Never
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 100m}, limits: {cpu: 500m}}
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2, timeoutSeconds: 2}
          # Without this pause, a pod that is scaled in would drop requests.
          lifecycle: {preStop: {sleep: {seconds: 3}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 1
  maxReplicas: 3
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ .Values.target }}}}}]
  # The default is five minutes.
  behavior: {scaleDown: {stabilizationWindowSeconds: 10}}
