services:
  lb: {image: "haproxy:3", configs: [balancer]}
  app1: &app {image: acme/orders, environment: {DATABASE_URL: "postgres://db/orders"}}
  app2: *app
  db: {image: "postgres:17"}
  db-init: {image: acme/orders, command: migrate}
  grafana: {image: grafana/grafana, ports: ["3000:3000"]}
configs:
  balancer:
    content: |
      # bind :80
      bind :8000
      option httpchk GET /health
      server one app1:7070 check
      server two app2:7070 check
