package dev.faultline.harness.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.fault.call.DurableCalls;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The durable calls of a migration, from the bytes that pass the relay. */
class MigrationTrafficTest extends ObservedConnection {
    private static final String SYNC = frame('S', "");

    private final DurableCalls durable = new DurableCalls();

    @BeforeEach
    void connectInMigration() throws IOException {
        pair = RelayedPair.through(relay, TrappedCalls.OF_MIGRATION);
        traffic.listen(durable::add);
    }

    private static String frame(char type, String body) {
        return type + number(body.length() + 4L, 4) + body;
    }

    private static String statement(String sql) {
        return frame('P', "\0" + sql + "\0\0\0") + frame('B', "\0".repeat(8)) + frame('E', "\0".repeat(5));
    }

    private static String done(String tag) {
        return frame('C', tag + "\0");
    }

    private void startPostgres() throws IOException {
        exchange("\0\0\0\20\0\3\0\0user\0a\0\0", frame('Z', "I"));
    }

    private void query(String sql, String tag, String state) throws IOException {
        exchange(frame('Q', sql + "\0"), done(tag) + frame('Z', state));
    }

    private void transaction(String... statements) throws IOException {
        query("BEGIN", "BEGIN", "T");
        for (String sql : statements) {
            exchange(statement(sql) + SYNC, done("UPDATE 1") + frame('Z', "T"));
        }
        exchange(statement("COMMIT") + SYNC, done("COMMIT") + frame('Z', "I"));
    }

    private Stream<String> calls() {
        return durable.all().stream()
                .map(call -> (call.before().text() + ", " + call.after().text() + ": " + call.statement())
                        .replace("api/db ", ""));
    }

    @Test
    void only_the_commits_with_writes_count_and_each_names_them() throws IOException {
        startPostgres();
        transaction("select pg_try_advisory_xact_lock(1)");
        transaction("alter table notes add cents int", "update notes set cents = 1");
        transaction("select 1 from history for update");
        transaction("insert into history values (2)");

        assertThat(calls())
                .containsExactly(
                        "before COMMIT, after COMMIT: COMMIT of ALTER notes +1",
                        "before COMMIT 2, after COMMIT 2: COMMIT of INSERT history");
    }

    @Test
    void a_trap_finds_its_call_again_among_those_that_do_not_count() throws IOException {
        startPostgres();
        transaction("delete from a");
        transaction("delete from b");
        DurableCall second = durable.all().get(1);

        for (CallPoint point : List.of(second.before(), second.after())) {
            CompletableFuture<HeldMessage> caught = traffic.arm(point, DurableCalls.counter());
            var unused = caught.thenAccept(HeldMessage::deliver);
            transaction("select 1 from a for update");
            transaction("delete from a");
            assertThat(caught).isNotDone();
            transaction("delete from b");
            assertThat(caught.join().message().permanent()).containsExactly("DELETE b");
        }
    }

    @Test
    void a_write_that_fails_or_changes_no_row_has_made_nothing_permanent() throws IOException {
        startPostgres();
        query("update locks set taken = true", "UPDATE 0", "I");
        query("BEGIN; delete from a", "DELETE 1", "T");
        exchange(frame('Q', "drop table b\0"), frame('E', "\0") + frame('Z', "E"));
        query("COMMIT", "ROLLBACK", "I");
        query("update locks set taken = true", "UPDATE 1", "I");

        assertThat(calls()).containsExactly("before UPDATE locks 2, after UPDATE locks: UPDATE locks");
    }

    @Test
    void a_pipeline_without_a_transaction_is_permanent_only_at_its_end() throws IOException {
        startPostgres();
        exchange(
                statement("create table a ()") + statement("insert into b values (1)") + SYNC,
                done("CREATE TABLE") + done("INSERT 0 1") + frame('Z', "I"));

        assertThat(calls()).containsExactly("before CREATE a, after INSERT b: INSERT b +1");
    }

    private static String packet(int sequence, String body) {
        return new StringBuilder(number(body.length(), 3)).reverse() + number(sequence, 1) + body;
    }

    /** @param status 1 in a transaction, and 2 with autocommit */
    private static String ok(int sequence, int rows, int status) {
        return packet(sequence, "\0" + number(rows, 1) + "\0" + number(status, 1) + "\0\0\0");
    }

    @Test
    void ddl_of_mysql_commits_itself_and_the_writes_before_it() throws IOException {
        pair.pass(false, packet(0, "\n11.4\0" + "\0".repeat(40)));
        exchange(packet(1, "\0".repeat(40)), ok(2, 0, 2));
        exchange(packet(0, "\3SET autocommit=0"), ok(1, 0, 0));
        exchange(packet(0, "\3UPDATE version SET n = 2"), ok(1, 1, 1));
        exchange(packet(0, "\3\n/* V2 */ ALTER TABLE notes ADD cents INT"), ok(1, 0, 0));
        exchange(packet(0, "\3COMMIT"), ok(1, 0, 0));

        assertThat(calls()).containsExactly("before ALTER notes, after ALTER notes: ALTER notes +1");
    }
}
