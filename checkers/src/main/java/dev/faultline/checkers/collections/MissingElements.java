package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntList;

/** The elements of a set that some read of a group lacks, although they were known to be present when it began. */
final class MissingElements {
    private final ElementTimelines set;
    private final IntList group;
    private final IntList elements = new IntArrayList();

    /** By element: the number of consecutive reads, from the latest backwards, that contain it. */
    private final int[] run;

    /**
     * Finds the missing elements.
     *
     * @param group the reads, latest invocation first
     * @param wanted the elements to look for, each of which was known to be present at some time
     */
    MissingElements(ElementTimelines set, IntList group, IntList wanted) {
        this.set = set;
        this.group = group;
        this.run = wanted.isEmpty() ? new int[0] : runs(set, group);
        for (int element : wanted) {
            if (run[element] < group.size() && set.invoked(by(element)) > set.completed(set.knownBy(element))) {
                elements.add(element);
            }
        }
    }

    private static int[] runs(ElementTimelines set, IntList group) {
        int[] run = new int[set.size()];
        for (int place = 0; place < group.size(); place++) {
            int before = place;
            set.held(group.getInt(place)).forEach(element -> run[element] += run[element] == before ? 1 : 0);
        }
        return run;
    }

    IntList elements() {
        return elements;
    }

    /** The last invoked read that lacks this one of the {@link #elements}. */
    int by(int element) {
        return group.getInt(run[element]);
    }

    /** {@code 3 elements (0..2)}. */
    String which() {
        return ExplanationFormat.count(elements.size(), "element", "elements") + " ("
                + RangeFormat.of(set.elements(elements)) + ")";
    }

    /** Formats the first case, which must exist, such as {@code process 3 read without 0 at 14.450 s}. */
    String first() {
        int element = elements.getInt(0);
        Operation read = set.operation(by(element));
        return ExplanationFormat.who(read) + " read without " + Edn.print(set.element(element))
                + ExplanationFormat.at(" at ", read.completedAt());
    }
}
