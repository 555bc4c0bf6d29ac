package dev.faultline.systems.mongodb;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.List;
import org.bson.Document;

/** The write and read concerns of a run, as the documents that commands carry. */
record ReadWriteConcerns(Document write, Document read, Document transactionRead) {
    private static final Option WRITE = Option.oneOf(
            "write-concern", "how many members must have a write or commit before it is acknowledged", "majority", "1");
    private static final Option READ = Option.oneOf(
            "read-concern",
            "the read concern outside transactions; secondaries refuse linearizable and answer the others",
            "linearizable",
            "majority",
            "local");
    private static final Option TRANSACTION_READ =
            Option.oneOf("isolation", "the read concern of transactions", "snapshot", "majority", "local");

    static final List<Option> OPTIONS = List.of(WRITE, READ, TRANSACTION_READ);

    static ReadWriteConcerns of(Options options, Duration timeout) {
        Object members = isDefault(options, WRITE) ? "majority" : 1;
        return new ReadWriteConcerns(
                new Document("w", members).append("wtimeout", timeout.toMillis()),
                new Document("level", options.get(READ.name())),
                new Document("level", options.get(TRANSACTION_READ.name())));
    }

    /** Whether a read of one document outside a transaction is linearizable. */
    static boolean areStrongest(Options options) {
        return isDefault(options, WRITE) && isDefault(options, READ);
    }

    private static boolean isDefault(Options options, Option option) {
        return options.get(option.name()).equals(option.preset());
    }
}
