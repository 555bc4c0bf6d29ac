package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operations;
import java.util.Collection;

/** The results of reads of a whole collection. Each access decodes the result again, which may be expensive. */
final class ReadResults {
    private static final int UNKNOWN = -1;

    private final Operations operations;

    /** The number of nil among the values, once it is known. */
    private int nil = UNKNOWN;

    ReadResults(Operations operations) {
        this.operations = operations;
    }

    /** Whether the read succeeded with a result other than nil. */
    boolean isAnswered(int read) {
        if (!operations.ok()[read]) {
            return false;
        }
        int argument = operations.arguments()[read];
        if (nil == UNKNOWN && operations.valueTable().get(argument) == null) {
            nil = argument;
        }
        int answered = operations.results()[read];
        return nil == UNKNOWN ? operations.valueTable().get(answered) != null : answered != nil;
    }

    /**
     * The result of a successful read.
     *
     * @throws MalformedOperation if it is not a collection
     */
    Collection<?> of(int read) {
        if (operations.valueTable().get(operations.results()[read]) instanceof Collection<?> elements) {
            return elements;
        }
        throw new MalformedOperation(operations.operation(read) + ": expected a collection of elements");
    }
}
