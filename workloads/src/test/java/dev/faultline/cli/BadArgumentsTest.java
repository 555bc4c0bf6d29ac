package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.console.ExitCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user got wrong is told in one line that names the option and what is allowed, and nothing is started. */
class BadArgumentsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
                    run --system ectd                      | --system: no system "ectd". Did you mean etcd? (
                    run --system oracle                    | --system: no system "oracle". (
                    run --workload registr                 | --workload: no workload "registr". Did you mean register? (
                    run --workload tasks                   | --workload: tasks does not run on etcd (access, append, bank, election,
                    run --system zookeeper --faults slow   | --faults: no fault of zookeeper "slow".
                    run --system redis --workload lock     | --workload: lock does not run on redis
                    run --workload lock --option lease=1   | --option lease: "1" is not allowed (a whole number, 2 or more)
                    run --workload lock --option fencing=1 | --option fencing: "1" is not allowed (token, none)
                    run --system redis --option durability=some | --option durability: "some" is not allowed (none, wait)
                    run --provider cloud                   | --provider: no provider "cloud"
                    run --provider sim                     | --provider: etcd runs on docker, not on sim
                    run --provider ssh                     | --hosts: is missing: list the hosts, such as db1,db2,db3
                    run --provider ssh --hosts a,b,a       | --hosts: a host is listed twice: a,b,a
                    run --provider ssh --hosts a,-b        | --hosts: "-b" is not a host name or an IPv4 address
                    run --provider ssh --hosts a --ssh-port 0 | --ssh-port: must be 1 to 65535, not 0
                    run --provider ssh --hosts a --ssh-key nowhere | --ssh-key: cannot read nowhere
                    run --provider ssh --hosts a,b,c --ssh-key pom.xml --ssh-known-hosts pom.xml --nodes 5 | --nodes: must be 3 for etcd, not 5
                    run --provider ssh --hosts a,b,c --ssh-key pom.xml --ssh-known-hosts pom.xml --faults pressure | --faults: no fault of provider ssh "pressure".
                    run --provider ssh --hosts a,b,c --ssh-key pom.xml --ssh-known-hosts pom.xml --faults membership | --faults: no fault of etcd "membership".
                    run --provider ssh --hosts a --host-unit db | --host-data: is missing: name the service's data directory
                    run --provider ssh --hosts a --host-data /db | --host-data: only with --host-unit or --host-start
                    run --provider ssh --hosts a --host-unit db --host-data db | --host-data: must be an absolute path, not db
                    run --provider ssh --hosts a --host-unit db --host-start db --host-data /db | --host-start: or --host-unit, not both
                    run --provider ssh --hosts a --leave-running --ssh-key pom.xml --ssh-known-hosts pom.xml | --leave-running: hosts are always restored after a run; remove the option
                    run --provider ssh --hosts a --system single-leader | --provider: single-leader runs on sim, docker, not on ssh
                    run --hosts a,b,c                      | --hosts: applies only to --provider ssh, not docker
                    run --provider docker --ssh-user ann   | --ssh-user: applies only to --provider ssh, not docker
                    run --system single-leader --host-unit db | --host-unit: applies only to --provider ssh, not sim
                    run --system single-leader --faults pressure | --faults: no fault of provider sim "pressure".
                    run --system single-leader --faults connection | --faults: no fault of provider sim "connection".
                    run --system single-leader --option reads=stale | --option reads: "stale" is not allowed (index, lease, log, local, session)
                    run --system single-leader --option bug=typo | --option bug: "typo" is not allowed (none,
                    run --system single-leader --option election-millis=-5 | --option election-millis: "-5" is not allowed (a whole number, 3 or more)
                    run --system single-leader --option election-millis=100 | --option election-millis: at least three times heartbeat-millis, 150, not 100
                    run --system single-leader --option window=1001 | --option window: a whole number from 1 to 1000, not "1001"
                    run --system single-leader --option bug=lease-without-drift-bound | --option bug: lease-without-drift-bound is nothing without reads=lease
                    run --system single-leader --option snapshot-entries=0 | --option snapshot-entries: "0" is not allowed
                    run --faults partitoin                 | --faults: no fault "partitoin". Did you mean partition?
                    run --faults kill,flood                | --faults: no fault "flood".
                    run --faults partition --nodes 1       | --faults: a partition needs at least 2 nodes
                    run --faults loss --nodes 1            | --faults: a loss needs at least 2 nodes
                    run --faults lost                      | --faults: no fault "lost". Did you mean loss?
                    run --schedule nowhere.json            | --schedule: nowhere.json: no such file
                    run --dry-run --schedule nowhere.json  | --schedule: nowhere.json: no such file
                    run --dry-run --expect valid           | --expect: a dry run has no verdict
                    run --schedule src                     | --schedule: src: must be a file, but is a directory
                    run --schedule pom.xml                 | --schedule: pom.xml:1: Unexpected character
                    run --schedule pom.xml --faults kill   | --schedule: already sets the faults and their times; leave out --faults
                    run --schedule pom.xml --targets one   | --schedule: already sets the faults and their times; leave out --targets
                    run --schedule pom.xml --fault-interval 1s | --schedule: already sets the faults and their times; leave out --fault-interval
                    run --targets leadr                    | --targets: no target "leadr". Did you mean leader?
                    run --targets ,                        | --targets: name at least one
                    run --rate -5                          | --rate
                    run --rate 0                           | --rate: must be more than 0
                    run --rate NaN                         | --rate: must be more than 0
                    run --rate fast                        | --rate
                    run --nodes 0                          | --nodes: must be 1 to 20, not 0
                    run --nodes -3                         | --nodes
                    run --system postgres --workload bank --nodes 5 | --nodes: must be 1 for postgres, not 5
                    run --system postgres --workload counter | --workload: counter does not run on postgres (append, bank, long-fork, monotonic, mutex, ranges, register,
                    check pom.xml                          | pom.xml:1:
                    check pom.xml --model list-append --key-by value-tuple | --key-by: applies only to linearizability; leave it out
                    run --nodes 21                         | --nodes: must be 1 to 20, not 21
                    run --concurrency 2x                   | --concurrency: "2x" is not a number of clients
                    run --concurrency 0                    | --concurrency: must be 1 to 1000 clients, not 0
                    run --concurrency 7                    | --concurrency: register needs a multiple of 10 clients
                    run --time-limit soon                  | --time-limit: "soon" is not a duration
                    run --time-limit 0                     | --time-limit: must be more than zero
                    run --time-limit 1001h                 | --time-limit: must be at most 1000 h, not 3603600 s
                    run --fault-interval 1001h             | --fault-interval: must be 0 to 1000 h, not 3603600 s
                    run --fault-hold 10ms                  | --fault-hold: must be 100ms to 1 h, not 0.01 s
                    run --fault-hold long                  | --fault-hold: "long" is not a duration
                    run --faults kill --fault-hold 2m --time-limit 60 | --time-limit: injecting each of kill once takes 123 s, not 60; raise it, or shorten --fault-hold or --fault-interval
                    run --schedule pom.xml --fault-hold 9s | --schedule: already sets the faults and their times; leave out --fault-hold
                    run --image redis:8 --system redis     | --image: redis cannot run a version from another image (supported by cassandra, etcd)
                    run --image :3                         | --option image: ":3" is not a valid image name (such as acme/db:3)
                    run --image a:1 --option image=a:2     | --image: cannot be combined with --option image
                    run --faults upgrade                   | --faults: upgrade needs --option upgrade-to=NAME:TAG,...
                    run --faults upgrade --system redis    | --faults: no fault of redis "upgrade"
                    run --faults upgrade --option upgrade-to=a:1,a:1 | --option upgrade-to: a:1 is named twice
                    run --faults kill --option upgrade-to=a:1 | --option upgrade-to: applies only to --faults upgrade
                    run --op-timeout 0s                    | --op-timeout: must be more than zero
                    run --recovery-time -1s                | --recovery-time
                    run --system single-leader --workload counter --latency 0s | --latency: must be more than zero
                    run --system single-leader --workload counter --latency far | --latency: "far" is not a duration
                    run --system single-leader --workload counter --latency 2s | --latency: must be at most 1 s, not 2 s
                    run --system single-leader --leave-running | --leave-running: a simulated cluster cannot outlive its run; remove the option
                    run --latency 20ms                     | --latency: provider docker cannot set the network latency (only a simulation can; use --faults slow to add latency)
                    run --option reads                     | --option: must be KEY=VALUE, not "reads"
                    run --fault-interval 1d                | --fault-interval: "1d" is not a duration
                    run --test-count 0                     | --test-count: must be 1 to 10000, not 0
                    run --repeat-until 0                   | --repeat-until: must be 1 to 10000, not 0
                    run --budget 0                         | --budget: must be more than zero, not "0"
                    run --search wild                      | --search: no search method "wild". (guided, random)
                    run --search guided --repeat-until 3   | --repeat-until: measures the failure rate of one test, but --search guided varies the test; remove one of them
                    run --seed lucky                       | --seed
                    run --dry-run --objective goodput-recovery<5s | --objective: goodput-recovery needs --open-loop
                    run --dry-run --objective restore-time<5s | --objective: restore-time needs --backup-at
                    run --dry-run --objective backup-rpo<5s | --objective: backup-rpo needs --backup-at
                    run --dry-run --objective backup-lag<5s | --objective: backup-lag needs --backup-at
                    run --objective recvery<10s            | --objective: no metric "recvery" (recovery, rto, after-heal,
                    run --objective p99<1s,rto             | --objective: "rto" is not an objective (such as recovery<10s; comparisons: < <= > >=)
                    run --objective recovery=10s           | --objective: no comparison "=" in "recovery=10s" (< <= > >=)
                    run --objective recovery<10            | --objective: "10" is not a valid bound for recovery (a duration with its unit, such as 300ms, 10s or 2m)
                    run --objective lost-writes<1%         | --objective: "1%" is not a valid bound for lost-writes (a whole number)
                    run --objective availability>=2        | --objective: "2" is not a valid bound for availability (a percentage up to 100%, such as 99.5%)
                    run --option reads=dirty               | --option reads: "dirty" is not allowed (linearizable, serializable)
                    report --open                          | report: no option "--open". Open the printed report.html
                    run --option raeds=linearizable        | --option: no option "raeds" here
                    run --option ops-per-key=0             | --option ops-per-key: "0" is not allowed (a whole number, 1 or more)
                    run --option reads                     | --option
                    run --results pom.xml/runs             | --results: cannot create the directory pom.xml/runs
                    run --colour red                       | --colour
                    rnu                                    | rnu
                    check --model cas-register             | FILE
                    check pom.xml --model bank -o totl=100 | --option: no option of --model bank "totl". Did you mean total?
                    check pom.xml --model bank -o total=all | --option total: must be a whole number, not "all"
                    check pom.xml --model all --consistency causal | --consistency: --model all checks every consistency model
                    check pom.xml --model owner-mutex -o owner=value --initial 5 | --initial: --model owner-mutex always starts as a free lock; remove the option
                    check pom.xml --model stack -o owner=value | --option: --model stack has no options; leave out owner
                    check pom.xml --model owner-mutex -o owner=me | --option owner: no owner location "me". (process, value)
                    check pom.xml --model set-full --consistency sequential | --consistency: --model set-full implies its own consistency model
                    check pom.xml --model unique-ids --key-by :key | --key-by: --model unique-ids checks the history as a whole
                    check nowhere.edn                      | FILE: no file nowhere.edn
                    check nowhere.edn --model cas-register | FILE: no file nowhere.edn
                    check nowhere.edn --model cas-registr  | --model: no model "cas-registr". Did you mean cas-register?
                    check pom.xml --model register --key-by colour | --key-by: must be none, value-tuple or a keyword such as :key, not "colour"
                    check pom.xml --model register --time-limit soon | --time-limit: "soon" is not a duration
                    check pom.xml --model register         | pom.xml
                    check pom.xml --model register --algorithm zone | --algorithm: no algorithm "zone". Did you mean zones? (
                    check pom.xml --model stack --consistency weak | --consistency: no consistency model "weak". (linearizable, sequential)
                    check pom.xml --model register --consistency casual | --consistency: no consistency model "casual". Did you mean causal?
                    check pom.xml --model register --consistency sequential --algorithm zones | --algorithm: applies only to linearizability
                    check pom.xml --model register --nil-reads maybe | --nil-reads: no meaning of a read of nil "maybe". (initial, nothing)
                    check pom.xml --model stack --nil-reads initial | --nil-reads: initial applies only to --model cas-register, cas-register-observed, convergence, counter, counter-bounds, kv, map, multi-register, register, set, set-full, staleness, not stack
                    check pom.xml --model register --memory lots | --memory: "lots" is not a size (such as 512m or 4g; a bare number is bytes)
                    check pom.xml --model register --memory 900t | --memory: must be at most
                    check pom.xml --model register --explain pom.xml/pages | --explain: cannot create the directory pom.xml/pages
                    check src --model register             | FILE: no file in src ends in .edn, .json or .jsonl
                    check pom.xml --model list-append --consistency linearizable | --consistency: no consistency model of list-append "linearizable". (causal-cerone, causal-convergence, consistent-view,
                    check pom.xml --model list-append --nil-reads nothing | --nil-reads: applies only to linearizability; leave it out
                    check pom.xml --model list-append --initial 0 | --initial: applies only to linearizability; leave it out
                    check pom.xml --model stack --initial 0 | --initial: --model stack cannot start with 0
                    check pom.xml --model counter --initial a | --initial: --model counter cannot start with a
                    check pom.xml --model register --initial [ | --initial: "[" is not a valid value
                    trial --bugs nonsense                  | --bugs: no bug "nonsense". (ack-before-quorum, answers-counted,
                    trial --bugs vote-forgoten             | --bugs: no bug "vote-forgoten". Did you mean vote-forgotten?
                    trial --seeds 0                        | --seeds: must be 1 to 1000000, not 0
                    trial --seeds many                     | --seeds
                    trial --correct -1                     | --correct: must be 0 to 1000000, not -1
                    trial --results pom.xml/runs           | --results: cannot create the directory pom.xml/runs
                    replay nowhere                         | RUN: no run directory at nowhere
                    replay pom.xml                         | pom.xml: Unexpected character
                    replay src                             | RUN: src has no replay.json: only simulated runs with an invalid or unknown verdict have one
                    demo --provider nonsense               | --provider: no provider "nonsense". (docker, sim)
                    demo nonsense                          | EXAMPLE: no example "nonsense". (migration, shop)
                    demo shop --provider sim               | --provider: the shop is a system of its own, and runs only in Docker
                    demo shop --system leaderless          | --system: the shop is a system of its own
                    bench simulation --nodes 0             | --nodes
                    bench simulation --repeat 3            | --repeat: applies only to bench checkers; remove it
                    bench simulation --only nonsense       | --only: no case has all of "nonsense" in its name
                    bench                                  | WHAT
                    bench disks                            | WHAT: no benchmark "disks". (calls, checkers, faults, growth, harness, http, simulation)
                    bench growth --operations 99           | --operations: must be 100 to 100000, not 99
                    bench growth --grid                    | --grid: applies only to bench checkers; remove it
                    bench checkers --operations 100        | --operations: applies only to bench growth; remove it
                    bench checkers --only nonsense         | --only: no case has all of "nonsense" in its name
                    bench checkers --repeat 0              | --repeat: must be 1 to 1000, not 0
                    bench checkers --peer knossos --only set | --peer: no peer "knossos". (none, porcupine)
                    bench checkers --time-limit 0          | --time-limit: must be more than zero
                    bench checkers --memory lots           | --memory: "lots" is not a size (such as 512m or 4g; a bare number is bytes)
                    bench checkers --histories nowhere     | --histories: no directory nowhere
                    generate                               | OBJECT
                    generate registr                       | OBJECT: no object "registr". Did you mean register? (
                    generate register --operations 5       | --operations: 10 to 100000000, not 5
                    generate register --operations many    | --operations
                    generate register --concurrency 0      | --concurrency: 1 to 1000, not 0
                    generate register --keys 0             | --keys: 1 to 100000, not 0
                    generate register --crash-rate 0.9     | --crash-rate: 0 to 0.5, not 0.9
                    generate register --values big         | --values: no kind of values "big". (small, unique)
                    generate register --violation early    | --violation: no violation "early". (late, none)
                    generate register --out nowhere/h.edn  | --out: cannot write nowhere/h.edn
                    analyze nowhere                        | RUN: no run directory at nowhere
                    analyze src                            | RUN: src contains no run to check: test.json or history.edn is missing
                    provision --system ectd                | --system: no system "ectd". Did you mean etcd?
                    report                                 | RUN
                    report nowhere                         | RUN: no run directory at nowhere
                    report src                             | RUN: src contains no run: test.json is missing
                    serve --results nowhere                | --results: no directory nowhere
                    serve --port 65536                     | --port: must be 0 to 65535, not 65536
                    serve --port web                       | --port
                    serve --host not..a..host --results src | --host: cannot resolve not..a..host
                    verify                                 | ./faultline verify
                    """)
    void are_told_in_one_line_with_exit_code_254(String command, String complaint) {
        Terminal.Ended ended = Terminal.run(command.split(" "));
        assertThat(ended.err())
                .as("out: %s", ended.out())
                .singleElement()
                .asString()
                .contains(complaint);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.code()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    }
}
