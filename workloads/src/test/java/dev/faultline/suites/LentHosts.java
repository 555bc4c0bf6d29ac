package dev.faultline.suites;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.cluster.docker.ImageBuild;
import dev.faultline.harness.cluster.ssh.SshKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Machines of somebody's own: containers with sshd as distributions have it, a cluster of etcd that is in use, and nothing of ours. */
final class LentHosts {
    static final String DATA = "/srv/etcd";

    /** The image is that of nodes; what is ours goes first. */
    private static final String PREPARATION = """
        rm -rf /usr/local/bin/faultline-* /opt/faultline /run/faultline
        printf 'PermitRootLogin prohibit-password\\nSubsystem sftp internal-sftp\\n' >/etc/ssh/sshd_config
        ssh-keygen -q -A
        echo "$KEY" >/root/.ssh/authorized_keys
        cat >/usr/local/bin/database <<'END'
        #!/bin/sh
        me=$(hostname)
        exec etcd --name "$me" --data-dir /srv/etcd/data --initial-cluster db1=http://db1:2380,db2=http://db2:2380,db3=http://db3:2380 \\
            --pre-vote --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$me:2380" \\
            --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$me:2379"
        END
        chmod 755 /usr/local/bin/database
        mkdir -p /srv/etcd
        """;

    private static final String SERVE = """
        database >/var/log/database.log 2>&1 &
        exec /usr/sbin/sshd -D
        """;

    /** As clouds have it: nobody logs in as root. */
    private static final String ANN = """
        useradd --create-home --password '*' --shell /bin/bash ann
        install -d -o ann -m 700 /home/ann/.ssh
        install -o ann -m 600 /root/.ssh/authorized_keys /home/ann/.ssh/authorized_keys
        printf 'PermitRootLogin no\\nSubsystem sftp internal-sftp\\n' >/etc/ssh/sshd_config
        echo 'ann ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ann
        """;

    /** The service as a distribution has it: whoever ends it sees it come back. */
    private static final String UNITS = """
        useradd --system db && chown db /srv/etcd
        cat >/etc/systemd/system/database.service <<'END'
        [Service]
        Type=notify
        ExecStart=/usr/local/bin/database
        User=db
        Restart=always
        NoNewPrivileges=yes
        PrivateTmp=yes
        ProtectSystem=strict
        ReadWritePaths=/srv/etcd
        [Install]
        WantedBy=multi-user.target
        END
        systemctl --quiet mask etcd
        systemctl --quiet enable database ssh
        """;

    /** As Patroni's unit has it: the main process is a supervisor that stops the server, and systemd signals the supervisor only. */
    private static final String SUPERVISED = """
        cat >/usr/local/bin/supervisor <<'END'
        #!/bin/sh
        database &
        trap 'kill $!; wait' TERM
        wait
        END
        chmod 755 /usr/local/bin/supervisor
        mkdir /etc/systemd/system/database.service.d
        cat >/etc/systemd/system/database.service.d/supervised.conf <<'END'
        [Unit]
        OnFailure=alert.service
        FailureAction=exit-force
        [Service]
        Type=simple
        ExecStart=
        ExecStart=/usr/local/bin/supervisor
        KillMode=process
        END
        """;

    /** Systemd mounts the container's own cgroups, and sees none of the machine's. */
    static final String FOR_SYSTEMD = "--tmpfs /run --tmpfs /run/lock --cgroupns private";

    static final String SYSTEMD = "umount -R /sys/fs/cgroup && exec /lib/systemd/systemd";

    private static final String MORE_PACKAGES = """
        FROM %s
        RUN apt-get update -q \\
         && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends %s \\
         && rm -rf /var/lib/apt/lists/*
        """;

    /** Whatever a run could leave: rules, mounts, files, and processes by name. What mount and iptables keep for themselves is left out. */
    private static final String STATE = """
        iptables-save | grep '^-A' | grep -v 127.0.0.11
        cut -d ' ' -f 4,5 /proc/self/mountinfo
        find /opt /run /srv /tmp /usr/local /var/lib /var/log /var/tmp -maxdepth 2 ! -name xtables.lock ! -path /run/mount ! -path '*systemd-private*' | sort
        ps -e -o comm= | grep -v -x -e sh -e ps -e grep -e sort -e sshd -e bash -e timeout -e sleep | sort
        """;

    /** Somebody who works on them, from one to the next. */
    private static final String VISITOR = """
        while sleep 0.2; do
            if timeout 2 bash -c 'exec 3<>/dev/tcp/'$1'/22 && read -r line <&3 && [ "${line%%-*}" = SSH ]' 2>/dev/null
            then echo in; else echo refused; fi >>/root/visits
        done
        """;

    /** The last number of the first host's address. */
    private static final int FIRST = 11;

    private final String network = "lent-" + ProcessHandle.current().pid();
    private final List<String> names = List.of("db1", "db2", "db3");
    private final List<String> addresses = new ArrayList<>();
    private final Path key;
    private final Path known;
    private final List<String> service;

    /** The database is a process of root's. */
    LentHosts(Path folder) throws IOException, InterruptedException {
        this(
                folder,
                Containers.imageWithEtcd(),
                "--init",
                PREPARATION + SERVE,
                List.of("--host-start=database", "--host-process=etcd"));
    }

    /** The same, where a user logs in who becomes root by sudo. */
    static LentHosts ofUser(Path folder) throws IOException, InterruptedException {
        return new LentHosts(
                folder,
                imageWith(folder, "sudo"),
                "--init",
                PREPARATION + ANN + SERVE,
                List.of("--ssh-user=ann", "--host-start=database", "--host-process=etcd"));
    }

    /** The same, where the database is a unit of systemd besides. */
    static LentHosts ofUnits(Path folder) throws IOException, InterruptedException {
        return ofUnits(folder, UNITS);
    }

    /** The same, where the database is a child of the unit's main process, and a failure of the unit would shut the host down. */
    static LentHosts ofSupervisedUnits(Path folder) throws IOException, InterruptedException {
        return ofUnits(folder, UNITS + SUPERVISED);
    }

    private static LentHosts ofUnits(Path folder, String units) throws IOException, InterruptedException {
        LentHosts hosts = new LentHosts(
                folder,
                imageWithSystemd(folder),
                FOR_SYSTEMD,
                PREPARATION + ANN + units + SYSTEMD,
                List.of("--ssh-user=ann", "--host-unit=database"));
        // Two hosts serve while the third still boots, and its files and processes would then differ after the run.
        try {
            for (String name : hosts.names) {
                await().atMost(Duration.ofMinutes(2))
                        .until(
                                () -> hosts.on(name, "systemctl is-system-running"),
                                state -> state.matches("running|degraded"));
            }
        } catch (RuntimeException e) {
            hosts.remove();
            throw e;
        }
        return hosts;
    }

    static String imageWithSystemd(Path folder) throws IOException {
        return imageWith(folder, "sudo systemd dbus");
    }

    private static String imageWith(Path folder, String packages) throws IOException {
        Path image = Files.createDirectories(folder.resolve(packages));
        Files.writeString(image.resolve("Dockerfile"), MORE_PACKAGES.formatted(Containers.imageWithEtcd(), packages));
        return ImageBuild.of(image);
    }

    private LentHosts(Path folder, String image, String others, String boot, List<String> service)
            throws IOException, InterruptedException {
        this.service = service;
        SshKey pair = SshKey.fresh("owner");
        key = Files.writeString(folder.resolve("key"), pair.privateKey());
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        String subnet = networkWithAddresses();
        for (String name : names) {
            String address = subnet.replaceAll("\\d+/\\d+$", Integer.toString(FIRST + names.indexOf(name)));
            docker(
                    ("run -d --network %1$s --name %1$s-%2$s --hostname %2$s --network-alias %2$s --ip " + address
                                    + " --cap-add NET_ADMIN --cap-add SYS_PTRACE --cap-add SYS_ADMIN --device"
                                    + " /dev/fuse "
                                    + others
                                    + " --security-opt apparmor=unconfined --security-opt label=disable --entrypoint"
                                    + " sh -e")
                            .formatted(network, name),
                    "KEY=" + pair.publicKey(),
                    image,
                    "-c",
                    boot);
            addresses.add(on(name, "hostname -i"));
        }
        StringBuilder lines = new StringBuilder();
        for (String name : names) {
            String hostKey = on(name, "until cat /etc/ssh/ssh_host_ed25519_key.pub 2>/dev/null; do sleep 0.1; done");
            lines.append(addresses.get(names.indexOf(name)))
                    .append(' ')
                    .append(hostKey)
                    .append('\n');
        }
        known = Files.writeString(folder.resolve("known_hosts"), lines);
    }

    /** Only in a network whose addresses were chosen does a host that is started anew keep its own: so those are chosen that were free. */
    private String networkWithAddresses() throws IOException, InterruptedException {
        docker("network", "create", network);
        String subnet = docker("network", "inspect", "--format", "{{(index .IPAM.Config 0).Subnet}}", network);
        docker("network", "rm", network);
        docker("network", "create", "--subnet", subnet, network);
        return subnet;
    }

    /** As after a loss of power: nothing that ran or was mounted is there any more. */
    void restart(String name) throws IOException, InterruptedException {
        docker("restart", "-t", "0", network + "-" + name);
    }

    List<String> names() {
        return names;
    }

    /** The options of the command line that lend them with their service. */
    String[] options(String... others) {
        List<String> options = new ArrayList<>(List.of(
                "run",
                "--provider=ssh",
                "--hosts=" + String.join(",", addresses),
                "--ssh-key=" + key,
                "--ssh-known-hosts=" + known,
                "--host-data=" + DATA));
        options.addAll(service);
        options.addAll(List.of(others));
        return options.toArray(String[]::new);
    }

    /** The output of a script on a host; the complaint too when it fails. */
    String on(String name, String script, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("exec", network + "-" + name, "sh", "-c", script, "sh"));
        words.addAll(List.of(arguments));
        return docker(words.toArray(String[]::new));
    }

    /** Of all hosts, each with its name. */
    String state() throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (String name : names) {
            all.append(name).append('\n').append(on(name, STATE)).append('\n');
        }
        return all.toString();
    }

    /** Each host begins to look in at the next one again and again, by SSH. */
    void visitEachOther() throws IOException, InterruptedException {
        for (int i = 0; i < names.size(); i++) {
            String next = addresses.get((i + 1) % names.size());
            docker("exec", "-d", network + "-" + names.get(i), "sh", "-c", VISITOR, "sh", next);
        }
    }

    /** How often they got in and were refused. */
    List<Long> visits(String outcome) throws IOException, InterruptedException {
        List<Long> counts = new ArrayList<>();
        for (String name : names) {
            counts.add(
                    on(name, "cat /root/visits").lines().filter(outcome::equals).count());
        }
        return counts;
    }

    static String docker(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(words[0].split(" ")));
        command.addAll(List.of(words).subList(1, words.length));
        return String.join("\n", Harness.lines(command.toArray(String[]::new)));
    }

    void remove() throws IOException, InterruptedException {
        docker("rm -f -v " + names.stream().map(name -> network + "-" + name).collect(joining(" ")));
        docker("network", "rm", network);
    }
}
