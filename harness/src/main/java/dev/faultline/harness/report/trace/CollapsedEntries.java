package dev.faultline.harness.report.trace;

import dev.faultline.harness.store.StoryRecord.Entry;
import dev.faultline.harness.store.StoryRecord.Fate;
import dev.faultline.harness.store.StoryRecord.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A single entry, or consecutive heartbeats with the same sender and a similar text.
 *
 * @param count the number of heartbeats; 1 for a single entry
 * @param receivers their distinct receivers
 * @param last when the last one was sent
 * @param identical whether their texts are the same even in their numbers
 */
record CollapsedEntries(Entry first, int count, List<String> receivers, long last, boolean identical) {
    private static final Pattern HEARTBEAT = Pattern.compile("\\S*heartbeat", Pattern.CASE_INSENSITIVE);
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** Fewer heartbeats than this are listed separately. */
    private static final int FEWEST = 3;

    CollapsedEntries {
        receivers = List.copyOf(receivers);
    }

    /**
     * @param entries in order of time
     * @param exact whether heartbeats stay apart if they differ in a number, such as that of their round
     */
    static List<CollapsedEntries> of(List<Entry> entries, boolean exact) {
        List<CollapsedEntries> folds = new ArrayList<>();
        Map<List<String>, List<Message>> run = new LinkedHashMap<>();
        for (Entry entry : entries) {
            if (entry instanceof Message message && isRoutine(message)) {
                String text =
                        exact ? message.text() : NUMBER.matcher(message.text()).replaceAll("#");
                run.computeIfAbsent(List.of(message.from(), text), k -> new ArrayList<>())
                        .add(message);
            } else {
                fold(run, folds);
                folds.add(single(entry));
            }
        }
        fold(run, folds);
        return folds;
    }

    /** A heartbeat, or the answer to one, that arrived. */
    static boolean isRoutine(Message message) {
        return message.fate() == Fate.DELIVERED && isHeartbeat(message);
    }

    /** A heartbeat, or the answer to one. */
    static boolean isHeartbeat(Message message) {
        return HEARTBEAT.matcher(message.text()).lookingAt();
    }

    static CollapsedEntries single(Entry entry) {
        return new CollapsedEntries(entry, 1, List.of(), entry.at(), true);
    }

    private static void fold(Map<List<String>, List<Message>> run, List<CollapsedEntries> folds) {
        List<CollapsedEntries> singles = new ArrayList<>();
        for (List<Message> equal : run.values()) {
            if (equal.size() < FEWEST) {
                equal.forEach(message -> singles.add(single(message)));
            } else {
                List<String> receivers =
                        equal.stream().map(Message::to).distinct().toList();
                Message last = equal.get(equal.size() - 1);
                boolean identical =
                        equal.stream().allMatch(message -> message.text().equals(last.text()));
                singles.add(new CollapsedEntries(equal.get(0), equal.size(), receivers, last.sent(), identical));
            }
        }
        singles.sort(java.util.Comparator.comparingLong(fold -> fold.first().at()));
        folds.addAll(singles);
        run.clear();
    }
}
