name: look-alike-redis
services:
  primary:
    build: {context: image, target: redis, args: [BASE]}
    command: redis-server --protected-mode no --appendonly yes --appendfsync always --repl-diskless-sync-delay 0
    ports: ["6379:6379"]
    volumes: ["primary:/data"]
  replica:
    build: {context: image, target: bitnami-redis, args: [BASE]}
    command: redis-server --protected-mode no --appendonly yes --dir /bitnami/redis/data --replicaof primary 6379
    volumes: ["replica:/bitnami/redis/data"]
volumes:
  primary:
  replica:

x-faultline:
  entry: primary
  groups:
    primary:
    
      nodes: [primary]
      port: 6379
      data: /data
    replica:
    
      nodes: [replica]
      port: 6379
      data: /bitnami/redis/data
  client: redis://{host}:{port}
