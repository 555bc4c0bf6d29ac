package dev.faultline.workloads.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.client.AtomicCommits;
import dev.faultline.harness.client.Sagas;
import dev.faultline.harness.client.Service;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.Workload.Shape;
import dev.faultline.workloads.VirtualClients;
import dev.faultline.workloads.txn.Ranges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workloads for sharded systems against a store in memory, for a few virtual seconds. */
class AtomicWorkloadsTest {
    private static final Shape SHAPE = new Shape(2, 4, 100, Duration.ofSeconds(2));

    enum Flaw {
        NONE,
        /** One write in 20 is lost. */
        LOSES,
        /** Something is unfinished for the first 10 times that a client asks. */
        SLOW,
        STUCK
    }

    private static final class Memory implements AtomicCommits, Sagas, Transactions, Transactions.Transaction {
        private final Flaw flaw;
        private final Map<Long, Map<Long, Long>> effects = new HashMap<>();
        private final TreeMap<Long, Long> table = new TreeMap<>();
        private final Map<Long, Long> index = new HashMap<>();
        private int writes;
        private int polls;

        Memory(Flaw flaw) {
            this.flaw = flaw;
        }

        private boolean keeps() {
            return flaw != Flaw.LOSES || ++writes % 20 != 0;
        }

        private void add(long id, List<Long> keys, long count) {
            keys.stream()
                    .filter(key -> keeps())
                    .forEach(key ->
                            effects.computeIfAbsent(key, any -> new HashMap<>()).merge(id, count, Long::sum));
        }

        @Override
        public void commit(long id, List<Long> keys) {
            add(id, keys, 1);
        }

        @Override
        public boolean run(long id, List<Long> keys, boolean refuse) {
            List<Long> done = keys.subList(0, keys.size() - (refuse ? 1 : 0));
            add(id, done, 1);
            add(id, refuse ? done : List.of(), -1);
            return !refuse;
        }

        @Override
        public Collection<String> inDoubt() {
            return flaw == Flaw.STUCK || (flaw == Flaw.SLOW && ++polls <= 10) ? List.of("t") : List.of();
        }

        @Override
        public Collection<String> running() {
            return inDoubt();
        }

        @Override
        public Map<Long, List<Long>> committed(long keys) {
            Map<Long, List<Long>> ids = new HashMap<>();
            effects.forEach((key, counts) -> ids.put(key, new ArrayList<>(counts.keySet())));
            return ids;
        }

        @Override
        public Map<Long, Map<Long, Long>> effects(long keys) {
            return effects;
        }

        @Override
        public <T> T transact(Body<T> body) throws Exception {
            return body.in(this);
        }

        @Override
        public void write(long row, long value) {
            table.put(row, value);
            if (keeps()) {
                index.put(row, value);
            }
        }

        @Override
        public void delete(long row) {
            table.remove(row);
            index.remove(row);
        }

        @Override
        public List<Row> rowsByKey(long from, long to) {
            return rows(table.subMap(from, to));
        }

        @Override
        public List<Row> rowsByValue(long from, long to) {
            return rows(index).stream()
                    .filter(row -> from <= row.value() && row.value() < to)
                    .toList();
        }

        private static List<Row> rows(Map<Long, Long> values) {
            return values.entrySet().stream()
                    .map(row -> new Row(row.getKey(), row.getValue()))
                    .toList();
        }

        @Override
        public boolean transfer(long from, long to, long amount) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<Long, Long> read(Collection<Long> rows) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Long> list(long list) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void append(long list, long element) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private static <S extends Service> String verdict(Workload<S> workload, S service, Map<String, String> given) {
        VirtualClients<S> run = new VirtualClients<>(workload, SHAPE, given, node -> service, 1).run();
        return workload.checker(run.options()).check(run.history()).word();
    }

    @ParameterizedTest
    @CsvSource({"NONE, valid, valid", "SLOW, valid, valid", "LOSES, invalid, invalid", "STUCK, invalid, unknown"})
    void atomic_commit_and_saga_wait_for_unfinished_work(Flaw flaw, String ofCommits, String ofSagas) {
        assertThat(verdict(new AtomicCommit(), new Memory(flaw), Map.of())).isEqualTo(ofCommits);
        assertThat(verdict(new Saga(), new Memory(flaw), Map.of())).isEqualTo(ofSagas);
    }

    @ParameterizedTest
    @CsvSource({"NONE, valid", "LOSES, invalid"})
    void index_and_ranges_find_a_lost_index_entry(Flaw flaw, String verdict) {
        assertThat(verdict(new Index(), new Memory(flaw), Map.of())).isEqualTo(verdict);
        assertThat(verdict(new Index(), new Memory(flaw), Map.of("settle", "3")))
                .isEqualTo(verdict);
        assertThat(verdict(new Ranges(), new Memory(flaw), Map.of("consistency", "strict-serializable")))
                .isEqualTo(verdict);
    }
}
