package dev.faultline.systems.mongodb;

import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.UnreadableData;
import java.util.List;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/** Registers as documents. A compare-and-set is an update whose filter names the expected value. */
record MongoRegisters(MemberConnection member) implements Registers {
    static final String REGISTERS = "registers";
    private static final String VALUE = "value";

    @Override
    public @Nullable Long read(String key) throws Exception {
        List<Document> found = member.read(REGISTERS, new Document("_id", key));
        return UnreadableData.singleRow(found, key)
                .map(register -> register.getLong(VALUE))
                .orElse(null);
    }

    @Override
    public void write(String key, long value) throws Exception {
        member.write(MemberConnection.update(REGISTERS, new Document("_id", key), setTo(value), true));
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) throws Exception {
        Document filter = new Document("_id", key).append(VALUE, expected);
        return member.write(MemberConnection.update(REGISTERS, filter, setTo(value), false)) == 1;
    }

    private static Document setTo(long value) {
        return new Document("$set", new Document(VALUE, value));
    }

    @Override
    public void close() {
        member.close();
    }
}
