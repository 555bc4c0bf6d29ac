package dev.faultline.harness.relay;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The changes of one SQL connection that wait for a commit, by name. It tells which query makes them permanent. */
final class UncommittedChanges {
    private static final int NAMES_MAX = 100;

    private final Set<String> pending = new LinkedHashSet<>();
    private boolean open;
    private boolean autocommit = true;

    /** PostgreSQL answers the COMMIT of a failed transaction with a rollback. */
    private boolean failed;

    /** Returns the names of the changes that are permanent once this query has succeeded. */
    List<String> execute(List<SqlChange> query) {
        Set<String> permanent = new LinkedHashSet<>();
        query.forEach(change -> execute(change, permanent));
        if (!open && autocommit) {
            commit(permanent);
        }
        return List.copyOf(permanent);
    }

    private void execute(SqlChange change, Set<String> permanent) {
        switch (change.effect()) {
            case NONE -> {}
            case WRITE -> add(change);
            case COMMITTING_WRITE -> {
                add(change);
                commit(permanent);
            }
            case UNKNOWN -> {
                add(change);
                permanent.addAll(pending);
            }
            case BEGIN -> open = true;
            case COMMIT -> commit(permanent);
            case ROLLBACK -> end();
            case AUTOCOMMIT_ON -> {
                open = open && autocommit;
                autocommit = true;
            }
        }
    }

    private void add(SqlChange change) {
        if (pending.size() < NAMES_MAX) {
            pending.add(change.name().isNone() ? "a statement" : change.name().text());
        }
    }

    private void commit(Set<String> permanent) {
        if (!failed) {
            permanent.addAll(pending);
        }
        end();
    }

    private void end() {
        pending.clear();
        open = false;
        failed = false;
    }

    /** Takes over the server's state after the latest query. */
    void correct(boolean isOpen, boolean hasAutocommit) {
        open = isOpen;
        autocommit = hasAutocommit;
        failed = false;
        if (!open && autocommit) {
            pending.clear();
        }
    }

    void markFailed() {
        failed = true;
    }
}
