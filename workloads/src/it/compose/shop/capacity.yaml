# Use with compose.yaml to measure capacity. The application is the narrowest tier, and HAProxy queues what it cannot take.
services:
  lb:
    cpus: 0.25
    environment: {REQUESTS_PER_REPLICA: "8"}
  app1: &app {cpus: 0.08}
  app2: *app
  mongo1: &member {cpus: 0.25}
  mongo2: *member
  mongo3: *member
