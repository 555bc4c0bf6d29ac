package dev.faultline.checkers.files;

import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The appends to one file that did not fail, in the order of their invocations. */
final class FileAppends {
    private final Map<@Nullable Object, Operation> byRecord = new LinkedHashMap<>();

    /** By the rank of its invocation: the acknowledged appends that an acknowledged one overlapped. */
    private final Map<Integer, List<Operation>> overlaps = new HashMap<>();

    private final List<Operation> open = new ArrayList<>();

    void add(Operation append) {
        if (byRecord.putIfAbsent(append.pair().second(), append) != null) {
            throw new MalformedOperation(append + ": expected a record that is new to the file");
        }
        if (append.isOk()) {
            open.removeIf(earlier -> earlier.completedRank() < append.invokedRank());
            open.forEach(earlier -> overlapping(earlier).add(append));
            overlaps.put(append.invokedRank(), new ArrayList<>(open));
            open.add(append);
        }
    }

    /** The append of that record, or null. */
    @Nullable
    Operation of(@Nullable Object record) {
        return byRecord.get(record);
    }

    Stream<Operation> all() {
        return byRecord.values().stream();
    }

    List<Operation> overlapping(Operation append) {
        return overlaps.getOrDefault(append.invokedRank(), List.of());
    }
}
