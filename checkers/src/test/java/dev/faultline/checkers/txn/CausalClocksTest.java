package dev.faultline.checkers.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.Transactions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CausalClocksTest {
    private static final int HISTORIES = 400;
    private static final int TRANSACTIONS = 150;
    private static final int CLIENTS = 4;
    private static final int KEYS = 3;

    /** Long enough that clients write often to each register; now and then a read shows any older value. */
    private static History history(long seed) {
        Random random = new Random(seed);
        double staleness = new double[] {0, 0.01, 0.1}[(int) (seed % 3)];
        Map<Integer, List<@Nullable Long>> written = new HashMap<>();
        List<Event> events = new ArrayList<>();
        long value = 0;
        for (int transaction = 0; transaction < TRANSACTIONS; transaction++) {
            List<Object> asked = new ArrayList<>();
            List<Object> told = new ArrayList<>();
            for (int key : random.ints(0, KEYS).distinct().limit(2).toArray()) {
                List<@Nullable Long> values =
                        written.computeIfAbsent(key, any -> new ArrayList<>(Arrays.asList((Long) null)));
                if (random.nextBoolean()) {
                    values.add(++value);
                    asked.add(List.of(Keyword.of("w"), key, value));
                    told.add(List.of(Keyword.of("w"), key, value));
                } else {
                    boolean stale = random.nextDouble() < staleness;
                    int shown = stale ? random.nextInt(values.size()) : values.size() - 1;
                    asked.add(Arrays.asList(Keyword.of("r"), key, null));
                    told.add(Arrays.asList(Keyword.of("r"), key, values.get(shown)));
                }
            }
            long client = random.nextInt(CLIENTS);
            events.add(Event.invoke(client, "txn", asked));
            events.add(Event.ok(client, "txn", told));
        }
        return History.of(events);
    }

    /** The same from sets of all transactions in each past: who wrote to what was read comes before whom it was read from. */
    private static int[] circles(RegisterReadsFrom registers, Transactions transactions) {
        DependencyGraph graph = new DependencyGraph(transactions.size());
        int[] last = new int[CLIENTS];
        Arrays.fill(last, -1);
        List<BitSet> pasts = new ArrayList<>();
        for (int reader = 0; reader < transactions.size(); reader++) {
            BitSet past = new BitSet();
            int client = transactions.process(reader);
            see(graph, pasts, past, last[client], reader);
            last[client] = reader;
            for (int read = registers.firstReads[reader]; read < registers.firstReads[reader + 1]; read++) {
                see(graph, pasts, past, registers.writers[registers.reads[read]], reader);
            }
            pasts.add(past);
            for (int read = registers.firstReads[reader]; read < registers.firstReads[reader + 1]; read++) {
                int version = registers.reads[read];
                int shown = registers.writers[version];
                for (int other = 0; other < registers.firstVersions[transactions.size()]; other++) {
                    int writer = registers.writers[other];
                    if (registers.keys[other] == registers.keys[version] && past.get(writer) && writer != shown) {
                        graph.add(shown < 0 ? reader : writer, shown < 0 ? writer : shown, DependencyGraph.WW, 0);
                    }
                }
            }
        }
        return graph.freeze().components(-1);
    }

    private static void see(DependencyGraph graph, List<BitSet> pasts, BitSet past, int seen, int reader) {
        if (seen >= 0) {
            past.or(pasts.get(seen));
            past.set(seen);
            graph.add(seen, reader, DependencyGraph.WR, 0);
        }
    }

    @Test
    void clocks_find_the_circles_that_whole_pasts_have() {
        int without = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            Transactions transactions = Transactions.ofRegisters(history(seed));
            RegisterReadsFrom registers = new RegisterReadsFrom(transactions);
            int[] expected = circles(registers, transactions);
            int[] found = Objects.requireNonNull(CausalClocks.of(registers, Long.MAX_VALUE))
                    .components(-1);

            assertThat(byFirst(found)).as("seed %d", seed).isEqualTo(byFirst(expected));
            without += Arrays.stream(expected).allMatch(circle -> circle < 0) ? 1 : 0;
        }
        assertThat(without).isBetween(HISTORIES / 4, HISTORIES * 3 / 4);
    }

    /** By transaction the first of its circle, as circles have any numbers. */
    private static int[] byFirst(int[] circles) {
        Map<Integer, Integer> first = new HashMap<>();
        int[] named = new int[circles.length];
        for (int i = 0; i < circles.length; i++) {
            int place = i;
            named[i] = circles[i] < 0 ? -1 : first.computeIfAbsent(circles[i], any -> place);
        }
        return named;
    }
}
