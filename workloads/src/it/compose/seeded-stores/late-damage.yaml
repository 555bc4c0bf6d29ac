# A store with a seeded bug, which late-damage.go describes. Run ./build-image first.
services:
  db:
    image: faultline/seeded-stores
    command: [/late-damage]
    pull_policy: never
    environment: {CUT: "${CUT:-no}"}
    volumes: [/data]
x-faultline:
  port: 8000
  data: /data
  client:
    set: {add: "PUT /elements/{value}", read: GET /elements}
