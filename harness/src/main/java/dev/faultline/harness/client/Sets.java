package dev.faultline.harness.client;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Callable;

/**
 * One set of whole numbers as one node serves it, from which nothing is ever removed. Methods throw
 * {@link DefiniteFailure} if the operation had no effect; any other exception means that its outcome is unknown.
 */
public interface Sets extends Service {

    void add(long element) throws Exception;

    /** Every element, in any order. */
    Collection<Long> read() throws Exception;

    /** A set that consists of two methods, as in {@code Sets.of(orders::place, orders::ids)}. Closing it does nothing. */
    static Sets of(Write add, Callable<? extends Collection<? extends Number>> read) {
        return new Sets() {
            @Override
            public void add(long element) throws Exception {
                add.write(element);
            }

            @Override
            public Collection<Long> read() throws Exception {
                return read.call().stream().map(Number::longValue).toList();
            }

            @Override
            public void close() {}
        };
    }

    /** A system that offers a set. */
    interface Offered extends ReadGuarantee.Stated {

        /**
         * Opens a connection to that node only. It sends each request at most once, and gives up on a request after
         * {@code timeout}.
         */
        Sets sets(Node node, Options options, Duration timeout) throws Exception;

        /**
         * Whether, with these options, every node must either fail a read or return everything that was acknowledged
         * before the read began. Default: false.
         */
        default boolean promisesFreshReads(Options options) {
            return false;
        }

        /**
         * What the system guarantees about reads with these options, from which the default of {@code final-reads} follows. By default it is
         * {@code FRESH} if the system {@link #promisesFreshReads}, and otherwise {@code UNKNOWN}.
         */
        @Override
        default ReadGuarantee readGuarantee(Options options) {
            return promisesFreshReads(options) ? ReadGuarantee.FRESH : ReadGuarantee.UNKNOWN;
        }
    }
}
