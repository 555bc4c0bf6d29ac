package dev.faultline.systems.mongodb;

import dev.faultline.harness.client.DefiniteFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.Document;

/** Shards the clients' collections by the hash of their keys, and moves their chunks between two shards. */
record ChunkMover(AdminCommands router, String oneShard, String otherShard) {
    private static final String CONFIG = "config";
    private static final String SHARD = "shard";
    private static final List<String> COLLECTIONS =
            List.of(MongoTransactions.ROWS, MongoTransactions.LISTS, MongoSets.ELEMENTS, MongoRegisters.REGISTERS);

    /** Each shard starts with one chunk. Splitting both lets a chunk move without leaving its shard empty. */
    private static final List<Long> SPLITS = List.of(Long.MIN_VALUE / 2, Long.MAX_VALUE / 2);

    /** It can be repeated after a failure. The balancer is stopped, because it would merge the chunks again. */
    void create() throws DefiniteFailure, IOException {
        router.run(new Document("balancerStop", 1));
        for (String collection : COLLECTIONS) {
            String name = namespace(collection);
            router.run(new Document("shardCollection", name).append("key", new Document("_id", "hashed")));
            for (long hash : SPLITS) {
                Document middle = new Document("_id", hash);
                if (chunks(collection, new Document("min", middle)).isEmpty()) {
                    router.run(new Document("split", name).append("middle", middle));
                }
            }
        }
    }

    /** Moves one chunk of each collection that has documents, and returns what it moved. */
    String move() throws DefiniteFailure, IOException {
        List<String> moved = new ArrayList<>();
        for (String collection : COLLECTIONS) {
            if (count(collection, new Document()) > 0) {
                moveOne(collection).ifPresent(moved::add);
            }
        }
        if (moved.isEmpty()) {
            throw new IOException("no chunk that may move has a document");
        }
        return "moved " + String.join(", ", moved);
    }

    /** Moving an empty chunk would test little, and moving a shard's last one would end the transactions across shards. */
    private Optional<String> moveOne(String collection) throws DefiniteFailure, IOException {
        List<Document> chunks = chunks(collection, new Document());
        List<String> owners =
                chunks.stream().map(chunk -> chunk.getString(SHARD)).toList();
        for (Document chunk : chunks) {
            String from = chunk.getString(SHARD);
            int documents = owners.indexOf(from) == owners.lastIndexOf(from) ? 0 : count(collection, keysOf(chunk));
            if (documents > 0) {
                String to = from.equals(oneShard) ? otherShard : oneShard;
                moveTo(to, collection, chunk);
                return Optional.of(documents + " of the " + collection + " from the shard " + from + " to " + to);
            }
        }
        return Optional.empty();
    }

    private void moveTo(String shard, String collection, Document chunk) throws DefiniteFailure, IOException {
        Document range = new Document("min", chunk.get("min")).append("max", chunk.get("max"));
        Document move = new Document("moveRange", namespace(collection)).append("toShard", shard);
        move.putAll(range);
        router.run(move);
        if (chunks(collection, range.append(SHARD, shard)).isEmpty()) {
            throw new IOException("the chunk of " + collection + " is not on the shard " + shard);
        }
    }

    private static Document keysOf(Document chunk) {
        Document hash = new Document("$toHashedIndexKey", "$_id");
        Document from = new Document(
                "$gte", List.of(hash, chunk.get("min", Document.class).get("_id")));
        Document to = new Document(
                "$lt", List.of(hash, chunk.get("max", Document.class).get("_id")));
        return new Document("$expr", new Document("$and", List.of(from, to)));
    }

    private int count(String collection, Document filter) throws DefiniteFailure, IOException {
        return ReplyClassifier.number(
                router.run(MemberConnection.DATABASE, new Document("count", collection).append("query", filter)), "n");
    }

    private static String namespace(String collection) {
        return MemberConnection.DATABASE + "." + collection;
    }

    /** The collection's chunks that match the filter, beginning with the one that has been unchanged for longest. */
    private List<Document> chunks(String collection, Document filter) throws DefiniteFailure, IOException {
        Document entry = router.find(
                        CONFIG, MemberConnection.find("collections", new Document("_id", namespace(collection))))
                .get(0);
        Document find = MemberConnection.find("chunks", new Document(filter).append("uuid", entry.get("uuid")));
        return router.find(CONFIG, find.append("sort", new Document("lastmod", 1)));
    }
}
