# nginx, then an application on musl under tini, then a hardened store without a shell.
name: look-alike-web
services:
  web:
    build: {context: image, target: nginx, args: [BASE]}
    ports: ["8080:80"]
    volumes: ["./site.conf:/etc/nginx/sites-enabled/default:ro"]
    depends_on: [app]
  app:
    build: {context: image, target: alpine, args: [BASE]}
    init: true
    user: app
    entrypoint: [tini, --]
    command: [store]
    environment: {NEXT: store}
    healthcheck: {test: "wget -q -O /dev/null http://127.0.0.1:8080/ready", interval: 5s}
    depends_on: [store]
  store:
    build: {context: image, target: distroless, args: [BASE]}
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    volumes: ["items:/data"]
volumes:
  items:

x-faultline:
  entry: web
  groups:
    web: {port: 80, calls: [app]}
    app: {port: 8080, calls: [store]}
    store: {port: 8080, data: /data}
  client:
    set:
      add: POST /items/{value}
      read: {request: GET /items, result: "$[*]"}
