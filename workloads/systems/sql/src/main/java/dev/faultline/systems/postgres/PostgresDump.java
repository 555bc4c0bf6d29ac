package dev.faultline.systems.postgres;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.ShellException;
import dev.faultline.harness.system.Backup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A backup by {@code pg_dump}, which reads all tables in one snapshot. The file stays on the node. */
record PostgresDump(Node source) implements Backup {
    private static final String FILE = "/var/tmp/faultline-postgres.dump";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    static Backup take(Node server) {
        Shell.Result result = run(server, "pg_dump", "--format=custom", "--file=" + FILE);
        if (!result.ok()) {
            throw new ShellException("pg_dump " + result.summary(TIMEOUT), null);
        }
        return new PostgresDump(server);
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    /** The readiness check has created empty tables by now, so they are dropped first. */
    @Override
    public void restore(Cluster cluster) {
        Shell.Result result = run(source, "pg_restore", "--clean", "--if-exists", "--single-transaction", FILE);
        Rejected.ifFailed("pg_restore", result, TIMEOUT);
    }

    private static Shell.Result run(Node server, String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                PostgresStartScripts.PROGRAMS + program,
                "--host=127.0.0.1",
                "--port=" + Postgres.PORT,
                "--username=postgres",
                "--dbname=postgres"));
        command.addAll(List.of(arguments));
        return server.shell().exec(TIMEOUT, command);
    }
}
