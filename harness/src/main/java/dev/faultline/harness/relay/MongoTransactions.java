package dev.faultline.harness.relay;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * MongoDB's latest transactions, each named by its session and its number, and its latest cursors. All connections share them, because
 * one may use several.
 */
final class MongoTransactions {
    private final Set<String> working = Collections.newSetFromMap(ProtocolDecoder.boundedMap());
    private final Map<String, Footprint> written = ProtocolDecoder.boundedMap();
    private final Map<String, List<String>> writeNames = ProtocolDecoder.boundedMap();
    private final Set<Double> queryCursors = Collections.newSetFromMap(ProtocolDecoder.boundedMap());

    /** Notes a cursor that only returns the rest of a query's result. */
    void addQueryCursor(double id) {
        queryCursors.add(id);
    }

    boolean isQueryCursor(double id) {
        return queryCursors.contains(id);
    }

    /** Notes a message that was not background traffic. */
    void markWorking(String transaction) {
        working.add(transaction);
    }

    boolean isWorking(String transaction) {
        return working.contains(transaction);
    }

    /** Returns the write with its durability. */
    CallName write(String transaction, CallName write) {
        boolean first = !written.containsKey(transaction);
        written.merge(transaction, write.footprint().onlyWrites(), Footprint::and);
        writeNames.merge(
                transaction,
                List.of(write.text()),
                (earlier, next) -> Stream.concat(earlier.stream(), next.stream())
                        .distinct()
                        .toList());
        return write.with(first ? Durability.FIRST_WRITE : Durability.LATER_WRITE);
    }

    /** Returns the commit or the abort with its durability, and with the collections that the transaction has written. */
    CallName end(String transaction, CallName end) {
        return end.with(written.containsKey(transaction) ? Durability.COMMIT : Durability.READ)
                .touching(written.getOrDefault(transaction, Footprint.NONE))
                .makingPermanent(
                        end.commands().contains("commitTransaction")
                                ? writeNames.getOrDefault(transaction, List.of())
                                : List.of());
    }
}
