name: look-alike-postgres
services:
  db:
    build: {context: image, target: postgres, args: [BASE]}
    environment: {POSTGRES_PASSWORD: secret}
    ports: ["5432:5432"]
    healthcheck: {test: [CMD-SHELL, pg_isready -U postgres], interval: 5s}
    volumes: ["tables:/var/lib/postgresql", "./init.sql:/docker-entrypoint-initdb.d/init.sql:ro"]
volumes:
  tables:

x-faultline:
  nodes: [db]
  port: 5432
  data: /var/lib/postgresql
  client: jdbc:postgresql://{host}:{port}/postgres?user=postgres&password=secret
