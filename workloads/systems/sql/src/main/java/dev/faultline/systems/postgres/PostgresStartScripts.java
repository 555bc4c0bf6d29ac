package dev.faultline.systems.postgres;

/** The shell scripts that prepare a node and then exec the server. */
final class PostgresStartScripts {
    static final String PROGRAMS = "/usr/lib/postgresql/15/bin/";
    static final String DATA = "/var/lib/faultline/postgres";

    /** The server refuses to run as root. */
    private static final String AS_POSTGRES = "setpriv --reuid=postgres --regid=postgres --init-groups ";

    static final String PROGRAM = PROGRAMS + "postgres";

    /** The postmaster's command line, which it keeps. */
    static final String COMMAND = PROGRAM + " -D " + DATA;

    /** The deadlock timeout is 0.1 s, because PostgreSQL's default of 1 s is as long as the operation timeout. */
    private static final String SETTINGS = """
            listen_addresses = '*'
            port = %d
            max_connections = 300
            fsync = on
            synchronous_commit = on
            deadlock_timeout = 100ms
            max_parallel_workers_per_gather = 0
            log_line_prefix = '%%m [%%p] '
            log_timezone = UTC
            """.formatted(Postgres.PORT);

    private PostgresStartScripts() {}

    /** Initializes the data directory and starts the server. */
    static String first() {
        return """
                set -e
                cd /
                install -d -o postgres -g postgres -m 700 %2$s /var/run/postgresql
                %1$s%3$sinitdb -D %2$s -E UTF8 --locale=C --auth=trust
                echo 'host all all all trust' >> %2$s/pg_hba.conf
                cat >> %2$s/postgresql.conf <<'END'
                %4$sEND
                exec %1$s%5$s
                """.formatted(AS_POSTGRES, DATA, PROGRAMS, SETTINGS, COMMAND);
    }

    /**
     * Restarts the server after a kill. It removes the stale lock file itself, but only once all old session processes
     * are gone. They get five seconds to exit and are then killed.
     */
    static String again() {
        return """
                cd /
                for i in $(seq 50); do
                  pgrep -u postgres >/dev/null || break
                  sleep 0.1
                done
                pkill -KILL -u postgres && sleep 0.2
                exec %s%s
                """.formatted(AS_POSTGRES, COMMAND);
    }
}
