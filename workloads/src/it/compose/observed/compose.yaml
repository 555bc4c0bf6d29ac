# A stack without a section, for init --observe. Run ../shop/build-images first.
name: observed
x-server: &server
  image: faultline/shop-app
  volumes: ["./server.py:/server.py:ro"]
x-app: &app
  <<: *server
  command: [python3, /server.py, app, "8080"]
  healthcheck:
    test: [CMD, python3, -c, "import urllib.request as r; r.urlopen('http://localhost:8080/health')"]
  depends_on: [db, cache]
services:
  lb:
    image: faultline/shop-lb
    volumes: ["./haproxy.cfg:/etc/haproxy/haproxy.cfg:ro"]
    ports: ["8000:8000"]
  east: *app
  west: *app
  db:
    <<: *server
    user: root
    command: [python3, /server.py, db, "9000"]
    volumes: ["./server.py:/server.py:ro", "rows:/rows", "spare:/spare"]
  cache:
    <<: *server
    command: [python3, /server.py, cache, "9001"]
volumes:
  rows:
  spare:
