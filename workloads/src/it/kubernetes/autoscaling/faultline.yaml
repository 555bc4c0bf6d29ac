client: http://{host}:{port}/work
service: web
quorum: 1
