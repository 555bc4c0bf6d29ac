package dev.faultline.harness.relay;

/**
 * The transaction of one SQL connection. A request needs its durability before the server has answered the earlier ones, so the state
 * follows the statements, and the server's status corrects it.
 */
final class SqlTransaction {
    private final UncommittedChanges changes = new UncommittedChanges();
    private final boolean namesObjects;
    private boolean open;
    private boolean autocommit = true;
    private boolean mayHaveWritten;
    private boolean hasWritten;
    private long executed;

    /** What the next commit will write. */
    private Footprint written = Footprint.NONE;

    /** @param namesObjects whether DDL is named with its object */
    SqlTransaction(boolean namesObjects) {
        this.namesObjects = namesObjects;
    }

    /** Returns the name of these statements with their durability. If they commit, they write the tables of their transaction. */
    synchronized CallName execute(SqlStatements statements) {
        executed++;
        Footprint own = statements.name().footprint();
        Footprint pending = written.and(own.onlyWrites());
        Durability all = Durability.READ;
        for (SqlStatementKind kind : statements.kinds()) {
            all = all.and(execute(kind));
        }
        written = mayHaveWritten ? pending : Footprint.NONE;
        CallName name = namesObjects ? statements.nameWithObjects() : statements.name();
        // MySQL's "SET autocommit = 1" is a call only if it commits something.
        return (name.isNone() && all == Durability.COMMIT ? CallName.of("SET") : name)
                .with(all)
                .makingPermanent(changes.execute(statements.changes()))
                .touching(all.isDurable() ? own.and(pending) : own);
    }

    private Durability execute(SqlStatementKind kind) {
        return switch (kind) {
            case READ -> Durability.READ;
            case MAY_WRITE -> write(!mayHaveWritten);
            case WRITE -> {
                boolean first = !hasWritten;
                hasWritten = true;
                yield write(first);
            }
            case IMMEDIATE -> {
                open = false; // It may have committed.
                mayHaveWritten = true;
                yield Durability.DURABLE;
            }
            case BEGIN -> {
                open = true;
                yield Durability.READ;
            }
            case END -> end();
            case AUTOCOMMIT_ON -> {
                boolean commits = !autocommit;
                autocommit = true;
                yield commits ? end() : Durability.READ;
            }
        };
    }

    private Durability write(boolean first) {
        mayHaveWritten = true;
        if (!open && autocommit) {
            return Durability.DURABLE;
        }
        return first ? Durability.FIRST_WRITE : Durability.LATER_WRITE;
    }

    private Durability end() {
        Durability durability = mayHaveWritten ? Durability.COMMIT : Durability.READ;
        open = false;
        mayHaveWritten = false;
        hasWritten = false;
        written = Footprint.NONE;
        return durability;
    }

    /** How many queries have been executed. */
    synchronized long position() {
        return executed;
    }

    /** Takes over the server's state after the query at this position, unless a later query has changed it again. */
    synchronized void correct(long position, boolean isOpen, boolean hasAutocommit) {
        if (position == executed) {
            changes.correct(isOpen, hasAutocommit);
            open = isOpen;
            autocommit = hasAutocommit;
            if (!open && autocommit) {
                end();
            }
        }
    }

    /** Notes that PostgreSQL will only roll the transaction back, unless a later query has changed that. */
    synchronized void markFailed(long position) {
        if (position == executed) {
            changes.markFailed();
        }
    }

    /** An error of MySQL has no status, and may have rolled the transaction back. */
    synchronized void doubt() {
        open = false;
    }
}
