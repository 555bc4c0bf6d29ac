# A set in Badger. Build the image first: ../build-image badger VERSION
services:
  db:
    image: faultline/published-badger:${VERSION:-4.9.6}
    pull_policy: never
    volumes: [/data]
x-faultline:
  port: 8000
  data: /data
  rate: 15
  client:
    set:
      add: PUT /elements/{value}
      read: GET /elements
  guarantees:
    workloads: [set]
    faults: [default, disk]
