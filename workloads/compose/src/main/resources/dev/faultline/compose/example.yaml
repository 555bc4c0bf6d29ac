# A Redis primary with two replicas. Test it with ./faultline run FILE
name: my-redis
services:
  primary:
    image: redis:7
  replica:
    image: redis:7
    command: redis-server --replicaof primary 6379
    deploy:
      replicas: 2

x-faultline:
  tests:
    # Checks that no acknowledged write is lost when a node freezes.
    survives-stalls: {workload: set, faults: [pause]}
    # Shows that Redis without an append-only file loses writes in a crash.
    loses-writes-in-a-crash: {workload: set, faults: [kill], targets: leader, expect: invalid}
  client: redis://{host}:{port}
  port: 6379
  # There is no automatic failover here, so writes stop when the primary is down.
  quorum: all
  # A command that exits with code 0 only on the leader, so that faults can target it.
  leader: redis-cli role | grep -q master
