package dev.faultline.systems.mongodb;

import dev.faultline.harness.client.Sets;
import java.util.Collection;
import java.util.List;
import org.bson.Document;

/** A set as a collection with one document for each element. */
record MongoSets(MemberConnection member) implements Sets {
    static final String ELEMENTS = "elements";

    @Override
    public void add(long element) throws Exception {
        member.write(new Document("insert", ELEMENTS).append("documents", List.of(new Document("_id", element))));
    }

    @Override
    public Collection<Long> read() throws Exception {
        return member.read(ELEMENTS, new Document()).stream()
                .map(element -> element.getLong("_id"))
                .toList();
    }

    @Override
    public void close() {
        member.close();
    }
}
