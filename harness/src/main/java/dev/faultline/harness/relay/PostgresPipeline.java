package dev.faultline.harness.relay;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns the statements that a PostgreSQL client executes before a Sync into calls. A statement is a call unless its name has occurred since
 * the last Flush, so the size of a batch does not matter. Other statements belong to the call before them, or else to the first one.
 */
final class PostgresPipeline {
    /** Commits what a Flush has already answered, unless the client has begun a transaction. */
    private static final CallName SYNC = CallName.of("Sync");

    /**
     * @param statements how many statements of the pipeline are complete when it is
     * @param last whether its reply ends with ReadyForQuery
     * @param position that of the {@link SqlTransaction} when the call was complete
     */
    record Call(CallName name, long statements, boolean last, long position) {}

    private final DecodedConnection connection;
    private final SqlTransaction transaction;
    private final Queue<Call> unanswered;
    private final Set<String> named = new HashSet<>();

    /** The changes since the last COMMIT among the replies. Without one, they are permanent only when the pipeline ends. */
    private final Set<String> changes = new LinkedHashSet<>();

    private CallName whole = CallName.NONE;
    private CallName open = CallName.NONE;
    private boolean hasCalls;
    private long executed;

    /** @param unanswered gets each call once its last statement is known */
    PostgresPipeline(DecodedConnection connection, SqlTransaction transaction, Queue<Call> unanswered) {
        this.transaction = transaction;
        this.connection = connection;
        this.unanswered = unanswered;
    }

    void execute(SqlStatements portal) throws IOException {
        CallName statement = transaction.execute(portal);
        whole = whole.and(statement);
        if (!statement.isNone()
                && !statement.text().equals("BEGIN")
                && !connection.trapped().hasBatch()
                && named.add(statement.text() + statement.durability().isDurable())) {
            begin(statement);
        } else if (!open.isNone()) {
            // The request has been reported, so only its reply can show the tables of this statement.
            open = open.touching(open.footprint().and(statement.footprint()));
        }
        changes.addAll(statement.permanent());
        executed++;
    }

    /** The client asks for the results so far. */
    void flush() {
        close();
        named.clear();
    }

    /** @param last the simple query that ends the pipeline; none for a Sync */
    void end(SqlStatements last) throws IOException {
        CallName query = transaction.execute(last);
        whole = whole.and(query);
        if (!hasCalls) {
            begin(whole.makingPermanent(changesWith(query)));
        } else if (!query.isNone()) {
            begin(query);
        } else if (open.isNone()) {
            boolean commits = whole.durability() == Durability.DURABLE;
            begin(SYNC.readIf(!commits)
                    .makingPermanent(changesWith(query))
                    .touching(commits ? whole.footprint().onlyWrites() : Footprint.NONE));
        } else if (whole.durability() == Durability.DURABLE
                && !open.durability().isDurable()) {
            open = open.with(Durability.DURABLE); // Its reply is the first after the implicit commit.
        }
        unanswered.add(new Call(open.makingPermanent(changesWith(query)), executed, true, transaction.position()));
    }

    private List<String> changesWith(CallName query) {
        return Stream.concat(changes.stream(), query.permanent().stream())
                .distinct()
                .toList();
    }

    /** The earlier statements set an operation's COMMIT apart from that of an idle poller. */
    private void begin(CallName call) throws IOException {
        close();
        hasCalls = true;
        open = connection.sent(call.varying(whole.variant()));
    }

    private void close() {
        if (!open.isNone()) {
            boolean commits = open.durability() == Durability.COMMIT;
            CallName reply = open.makingPermanent(commits ? List.copyOf(changes) : List.of());
            if (commits) {
                changes.clear();
            }
            unanswered.add(new Call(reply, executed, false, transaction.position()));
            open = CallName.NONE;
        }
    }
}
