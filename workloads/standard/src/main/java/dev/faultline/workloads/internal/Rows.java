package dev.faultline.workloads.internal;

import dev.faultline.harness.client.Transactions.Row;
import java.util.Comparator;
import java.util.List;

/** The result of a query as a history has it. */
public final class Rows {
    private Rows() {}

    /** A pair {@code [key value]} for each row, sorted. */
    public static List<List<Long>> pairs(List<Row> rows) {
        return rows.stream()
                .sorted(Comparator.comparingLong(Row::key).thenComparingLong(Row::value))
                .map(row -> List.of(row.key(), row.value()))
                .toList();
    }
}
