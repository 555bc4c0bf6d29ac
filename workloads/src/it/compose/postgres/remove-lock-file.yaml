# A crash just after PostgreSQL has created postmaster.pid leaves that file empty. The server then refuses to start until an operator
# removes it. This override does so at each start, which is safe only because no other server uses the volume.
services:
  db:
    entrypoint: [sh, -c, 'rm -f "$$PGDATA/postmaster.pid" && exec docker-entrypoint.sh "$$@"', sh]
    command: [postgres]
