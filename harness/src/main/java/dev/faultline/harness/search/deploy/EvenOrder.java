package dev.faultline.harness.search.deploy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** An order of the numbers below a limit, in which each beginning is spread evenly over all of them. */
final class EvenOrder {
    private EvenOrder() {}

    /** The middle comes first, then the middles of both halves, and so on. */
    static List<Integer> of(int count) {
        List<Integer> order = new ArrayList<>();
        Deque<Range> ranges = new ArrayDeque<>(List.of(new Range(0, count)));
        while (!ranges.isEmpty()) {
            Range range = ranges.remove();
            if (range.from < range.to) {
                int middle = (range.from + range.to) / 2;
                order.add(middle);
                ranges.add(new Range(range.from, middle));
                ranges.add(new Range(middle + 1, range.to));
            }
        }
        return order;
    }

    private record Range(int from, int to) {}
}
