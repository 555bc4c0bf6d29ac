package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The last answers of each node. A read is superseded if another successful read of the same node began after it had ended. A node can have
 * several last answers, because its clients read at the same time.
 */
final class LastReadsByNode {
    private LastReadsByNode() {}

    /** @param answers successful reads of one object */
    static <T> List<T> of(List<T> answers, Function<T, Operation> read) {
        Map<String, Integer> lastBegun = new HashMap<>();
        answers.stream()
                .map(read)
                .forEach(one -> lastBegun.merge(IncompleteReaders.reader(one), one.invokedRank(), Math::max));
        return answers.stream()
                .filter(answer -> {
                    Operation one = read.apply(answer);
                    return one.completedRank() > lastBegun.getOrDefault(IncompleteReaders.reader(one), -1);
                })
                .toList();
    }
}
