# A store with a seeded bug, which no-barrier.go describes. Run ./build-image first.
services:
  db:
    image: faultline/seeded-stores
    command: [/no-barrier]
    pull_policy: never
    environment: {HEADER: "${HEADER:-8}", BARRIER: "${BARRIER:-no}"}
    volumes: [/data]
x-faultline:
  port: 8000
  data: /data
  client:
    set: {add: "PUT /elements/{value}", read: GET /elements}
