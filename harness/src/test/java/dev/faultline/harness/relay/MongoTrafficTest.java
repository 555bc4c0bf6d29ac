package dev.faultline.harness.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.fault.call.DurableCalls;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What MongoDB's protocol allows beyond the recordings. */
class MongoTrafficTest extends ObservedConnection {
    private static final String OK = integer("ok", 1);

    private int transactions;

    private static String little(long value) {
        return new StringBuilder(number(value, 4)).reverse().toString();
    }

    private static String document(String fields) {
        return little(fields.length() + 5L) + fields + "\0";
    }

    private static String nested(String name, String fields) {
        return "\3" + name + "\0" + document(fields);
    }

    private static String string(String name, String value) {
        return "\2" + name + "\0" + little(value.length() + 1L) + value + "\0";
    }

    private static String integer(String name, int value) {
        return "\20" + name + "\0" + little(value);
    }

    private static String message(int responseTo, int flags, String sections) {
        return little(sections.length() + 20L)
                + little(7)
                + little(responseTo)
                + little(2013)
                + little(flags)
                + sections;
    }

    private static String request(String fields) {
        return message(0, 0, "\0" + document(fields));
    }

    private static String reply(String fields) {
        return message(7, 0, "\0" + document(fields));
    }

    private void update(String field, int matched) throws IOException {
        exchange(
                request(string("update", "jobs") + nested("u", integer(field, matched))),
                reply(integer("n", matched) + OK));
    }

    @Test
    void commands_on_one_collection_differ_by_their_fields_and_their_results() throws IOException {
        idle(() -> update("lockedAt", 0));
        update("lockedAt", 1);
        update("finishedAt", 0);
        assertThat(seen).containsExactly("update jobs = ok", "update jobs", "update jobs = empty");
    }

    @Test
    void a_migration_has_the_commands_that_change_a_collection_as_durable_calls() throws IOException {
        pair = RelayedPair.through(relay, TrappedCalls.OF_MIGRATION);
        DurableCalls durable = new DurableCalls();
        traffic.listen(durable::add);
        for (String command : List.of("getParameter", "listIndexes", "createIndexes", "collMod", "renameCollection")) {
            exchange(request(string(command, "jobs")), reply(OK));
        }
        poll(1, pair);

        assertThat(durable.all())
                .extracting(DurableCall::statement)
                .containsExactly(
                        "createIndexes jobs",
                        "collMod jobs",
                        "renameCollection jobs",
                        "commitTransaction of delete jobs");
    }

    private void poll(int deleted, RelayedPair committer) throws IOException {
        String transaction =
                nested("lsid", string("id", "a")) + integer("txnNumber", ++transactions) + "\10autocommit\0\0";
        exchange(request(string("delete", "jobs") + transaction), reply(integer("n", deleted) + OK));
        committer.pass(true, request(integer("commitTransaction", 1) + transaction));
        committer.pass(false, reply(OK));
    }

    @Test
    void the_commit_of_a_transaction_with_work_is_no_idle_traffic_on_any_connection() throws IOException {
        RelayedPair other = RelayedPair.through(relay);
        idle(() -> poll(0, other));
        poll(1, other);
        poll(0, other);
        assertThat(seen).containsExactly("delete jobs = ok", "commitTransaction", "commitTransaction = ok");
    }

    @Test
    void a_sequence_may_come_before_the_command_and_a_checksum_after_it() throws IOException {
        String documents = "documents\0" + document(integer("a", 1)).repeat(2);
        String sections =
                "\1" + little(documents.length() + 4L) + documents + "\0" + document(string("insert", "orders"));
        exchange(message(0, 1, sections + "crcc"), reply(integer("n", 2) + nested("writeConcernError", "") + OK));
        assertThat(seen).containsExactly("insert orders", "insert orders = error");
    }

    @Test
    void the_result_is_found_after_large_and_deep_documents() throws IOException {
        String deep = "";
        for (int depth = 0; depth < 200; depth++) {
            deep = nested("a", deep);
        }
        String batch = nested("0", deep) + nested("1", string("a", "x".repeat(20_000))) + nested("2", "");
        exchange(request(string("find", "orders")), reply(nested("cursor", nested("firstBatch", batch)) + OK));
        assertThat(seen).containsExactly("find orders", "find orders = ok");
    }

    @Test
    void a_dropped_reply_never_arrives() throws Exception {
        var held = traffic.arm(new CallPoint(true, "api", "db", "insert orders", "", 1));
        pair.pass(true, request(string("insert", "orders")));
        send(false, reply(integer("n", 1) + OK));
        held.get().close();
        assertThat(pair.caller().getInputStream().readAllBytes()).isEmpty();
    }

    @Test
    void an_unknown_type_ends_the_decoding() throws IOException {
        exchange(request(string("insert", "orders") + "\77a\0data"), reply(OK));
        assertThat(seen).containsExactly("message", "message = ok");
    }

    @Test
    void a_commit_writes_the_collections_of_its_transaction_on_any_connection() throws IOException {
        poll(1, RelayedPair.through(relay));
        exchange(request(string("find", "orders")), reply(OK));
        exchange(request(integer("bulkWrite", 1)), reply(OK));
        assertThat(footprints).containsExactly("writes jobs", "writes jobs", "reads orders", "unknown");
        assertThat(replies).extracting(CallMessage::connection).containsExactly(1, 2, 1, 1);
    }

    private static String pipeline(String name, String... stages) {
        return nested(
                name,
                IntStream.range(0, stages.length)
                        .mapToObj(i -> nested("" + i, stages[i]))
                        .collect(Collectors.joining()));
    }

    private void aggregate(String... stages) throws IOException {
        exchange(request(string("aggregate", "orders") + pipeline("pipeline", stages)), reply(OK));
    }

    private static String lookup(String from, String... stages) {
        return nested("$lookup", string("from", from) + pipeline("pipeline", stages));
    }

    @Test
    void an_aggregation_touches_the_collections_of_its_stages() throws IOException {
        aggregate(nested("$match", ""), lookup("users", lookup("teams")), string("$out", "totals"));
        aggregate(
                string("$unionWith", "old"),
                nested("$merge", nested("into", string("db", "a") + string("coll", "totals"))));
        aggregate(nested("$facet", pipeline("a", nested("$graphLookup", string("from", "users")))));
        aggregate(lookup("users", lookup("teams", lookup("too_deep"))));
        assertThat(footprints)
                .containsExactly(
                        "reads orders teams users writes totals",
                        "reads old orders writes totals",
                        "reads orders users",
                        "reads * orders teams users");
    }

    private void openAndContinue(int cursor, String command) throws IOException {
        exchange(request(command), reply(nested("cursor", integer("id", cursor)) + OK));
        exchange(request(integer("getMore", cursor) + string("collection", "orders")), reply(OK));
    }

    @Test
    void the_next_batch_of_a_query_is_a_read_but_that_of_a_stream_is_not() throws IOException {
        openAndContinue(1, string("find", "orders"));
        openAndContinue(2, string("find", "orders") + "\10tailable\0\1");
        openAndContinue(
                3, string("aggregate", "orders") + nested("pipeline", nested("0", nested("$changeStream", ""))));
        exchange(request(integer("getMore", 4) + string("collection", "orders")), reply(OK));
        assertThat(ofRequests).map(Durability::isDurable).containsExactly(false, false, false, true, false, true, true);
    }
}
