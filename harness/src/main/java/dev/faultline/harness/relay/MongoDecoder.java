package dev.faultline.harness.relay;

import dev.faultline.harness.relay.MessageContent.Field;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** MongoDB's wire protocol. A call is named by its command and its collection, as in {@code insert orders}. */
final class MongoDecoder implements ProtocolDecoder {
    /** The size, the request's ID, no ID that it answers, and OP_QUERY or OP_MSG. */
    static final Pattern START = Pattern.compile("(?s)...[\0-\2]....\0\0\0\0[\\xd4\\xdd]\7\0\0");

    private static final Pattern COMMAND = Pattern.compile("\\w{1,64}");
    private static final Pattern OF_SESSION = Pattern.compile(
            "(?i)hello|isMaster|ping|buildInfo|authenticate|saslStart|saslContinue|logout|endSessions|killCursors");

    /** The argument of other commands may be data, such as a user's name. */
    private static final Pattern OF_COLLECTION = Pattern.compile(
            "(?i)find|insert|update|delete|findAndModify|aggregate|count|distinct|create|drop|(?:create|drop|list)Indexes");

    /** A getMore is not among them, because it may deliver the events of a change stream. Its cursor decides. */
    private static final Pattern READ = Pattern.compile(
            "find|aggregate|count|distinct|explain|list(?:Collections|Databases|Indexes)|(?:coll|db)Stats");

    /** Only a migration names these by their collection, because stored traps do not. */
    private static final Pattern OF_MIGRATED_COLLECTION = Pattern.compile("collMod|renameCollection|convertToCapped");

    /** They make nothing permanent, although they are no known pure reads. */
    private static final Pattern WITHOUT_WRITES = Pattern.compile("get[A-Z]\\w+|list[A-Z]\\w+|\\w+(?:Status|Info)");

    private static final Pattern END = Pattern.compile("(?:commit|abort)Transaction");

    /**
     * @param transaction its session and its number; empty outside a transaction
     * @param storesResult whether it is an aggregation that writes its documents instead of returning them
     * @param isStream whether its cursor waits for further documents
     */
    private record Request(CallName name, String transaction, boolean storesResult, boolean isStream) {
        Request answeringWork(boolean work) {
            return new Request(name.answeringWork(work), transaction, storesResult, isStream);
        }
    }

    private final DecodedConnection connection;
    private final MongoTransactions transactions;

    /** By the ID that the next reply will name. */
    private final Map<Integer, Request> unanswered = ProtocolDecoder.boundedMap();

    MongoDecoder(DecodedConnection connection, MongoTransactions transactions) {
        this.connection = connection;
        this.transactions = transactions;
    }

    @Override
    public void readRequest(ForwardingReader in) throws IOException {
        MongoMessage message = MongoMessage.read(in);
        BsonValue body = message.body();
        Set<String> stages = body.get("pipeline").fieldNames();
        boolean storesResult = stages.contains("$out") || stages.contains("$merge");
        String transaction = body.has("autocommit")
                ? body.get("lsid").get("id").text() + body.get("txnNumber").number()
                : "";
        CallName name = name(body);
        boolean continuesQuery = transactions.isQueryCursor(body.get("getMore").number());
        Request request = new Request(
                continuesQuery ? name.with(Durability.READ) : withEffects(name, body, transaction, storesResult),
                transaction,
                storesResult,
                body.has("tailable") || stages.contains("$changeStream"));
        boolean background = report(request, "", List.of());
        if (!message.moreToCome()) {
            unanswered.put(message.id(), request.answeringWork(!background));
        }
    }

    /** Adds the durability and the footprint. */
    private CallName withEffects(CallName name, BsonValue body, String transaction, boolean storesResult) {
        String command = String.join("", name.commands());
        boolean reads = name.isNone()
                || (READ.matcher(command).matches()
                        && !storesResult
                        && !body.get("pipeline").isCutOff());
        CallName alone = name.readIf(reads);
        CallName call = alone.touching(MongoCollections.of(command, body, alone.durability()));
        if (WITHOUT_WRITES.matcher(command).matches()) {
            call = call.makingPermanent(List.of());
        }
        if (reads || transaction.isEmpty()) {
            return call;
        }
        return END.matcher(command).matches()
                ? transactions.end(transaction, call)
                : transactions.write(transaction, call);
    }

    /** Commands on one collection differ by the fields that they name, as SQL statements do by their words. */
    private CallName name(BsonValue body) throws ProtocolException {
        String command = body.fields().keySet().stream().findFirst().orElse("");
        if (!COMMAND.matcher(command).matches()) {
            throw new ProtocolException("no command");
        } else if (OF_SESSION.matcher(command).matches()) {
            return CallName.NONE;
        }
        boolean namesCollection = OF_COLLECTION.matcher(command).matches()
                || (connection.trapped().inMigration()
                        && OF_MIGRATED_COLLECTION.matcher(command).matches());
        String collection = body.get(namesCollection ? command : "collection").text();
        return CallName.of(
                        command,
                        CallName.masked(collection).replaceAll("\\d+", "*").replaceAll("[^\\w.*$-]", "_"))
                .varying(body.fieldNames());
    }

    @Override
    public void readReply(ForwardingReader in) throws IOException {
        MongoMessage message = MongoMessage.read(in);
        Request request = unanswered.remove(message.responseTo());
        if (request == null) {
            throw new ProtocolException("unknown request ID");
        } else if (message.moreToCome()) {
            unanswered.put(message.id(), request.answeringWork(false));
        }
        BsonValue body = message.body();
        double cursor = body.get("cursor").get("id").number();
        if (cursor != 0 && !request.isStream && request.name.durability() == Durability.READ) {
            transactions.addQueryCursor(cursor);
        }
        List<Field> fields = Stream.of(documents(body), body.get("value"))
                .flatMap(value -> value.flattened(""))
                .toList();
        String result = isError(body)
                ? CallMessage.ERROR
                : isEmpty(body) && !request.storesResult ? CallMessage.EMPTY : CallMessage.OK;
        report(request, result, fields);
    }

    /** A write that is refused, as for a duplicate key, still has {@code ok: 1}. */
    private static boolean isError(BsonValue reply) {
        return reply.get("ok").number() != 1
                || !reply.get("writeErrors").fields().isEmpty()
                || reply.has("writeConcernError")
                || reply.get("nErrors").number() > 0;
    }

    private static boolean isEmpty(BsonValue reply) {
        if (reply.has("nErrors")) { // The cursor of a bulkWrite may list only its errors.
            return Stream.of("nInserted", "nMatched", "nUpserted", "nDeleted")
                    .allMatch(count -> reply.get(count).number() == 0);
        } else if (reply.has("cursor") || reply.has("values")) {
            return documents(reply).fields().isEmpty();
        }
        BsonValue counts = reply.has("lastErrorObject") ? reply.get("lastErrorObject") : reply;
        return counts.has("n") && counts.get("n").number() == 0;
    }

    private static BsonValue documents(BsonValue reply) {
        BsonValue cursor = reply.get("cursor");
        return reply.has("values")
                ? reply.get("values")
                : cursor.get(cursor.has("nextBatch") ? "nextBatch" : "firstBatch");
    }

    /** The rest of a transaction that has found work must not look like that of an idle poller. */
    private boolean report(Request request, String result, List<Field> fields) throws IOException {
        CallName name = request.name;
        boolean background =
                connection.report(name.varying(transactions.isWorking(request.transaction)), result, fields, 0);
        if (!background && !name.isNone() && !request.transaction.isEmpty()) {
            transactions.markWorking(request.transaction);
        }
        return background;
    }
}
