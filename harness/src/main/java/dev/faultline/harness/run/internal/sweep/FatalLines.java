package dev.faultline.harness.run.internal.sweep;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.internal.trigger.FaultControl;
import dev.faultline.harness.run.judge.LogCheck;
import dev.faultline.harness.store.internal.ErrorReactions;
import dev.faultline.harness.store.internal.Symptoms;
import dev.faultline.harness.system.HasLogPatterns;
import dev.faultline.harness.system.NodeLogs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tells in which trial a node logged a fatal line. The verdict searches all logs in the end, but cannot tell that. */
final class FatalLines {
    private static final int TAIL_LINES = 500;

    private final Field field;
    private final FaultControl faults;
    private final Map<String, List<String>> tails = new HashMap<>();
    private final List<ErrorReactions.Line> reactions = new CopyOnWriteArrayList<>();

    FatalLines(Field field, FaultControl faults) {
        this.field = field;
        this.faults = faults;
    }

    /**
     * The symptoms of the fatal lines that a node has logged since the last call.
     *
     * @param hadError whether the node got an I/O error or a full disk meanwhile, at which it may stop deliberately
     */
    List<String> newSymptoms(String node, boolean hadError) {
        LogPatterns common = LogCheck.patterns(node, faults.record());
        LogPatterns patterns = field.system() instanceof HasLogPatterns own ? own.logPatterns(common) : common;
        List<String> tail =
                NodeLogs.last(field.system(), field.cluster(), field.cluster().node(node), TAIL_LINES);
        List<String> fatal = added(tails.getOrDefault(node, List.of()), tail).stream()
                .filter(patterns::alarms)
                .distinct()
                .toList();
        tails.put(node, tail);
        if (hadError) {
            fatal.forEach(line -> reactions.add(new ErrorReactions.Line(node, line)));
        }
        return fatal.stream()
                .filter(line -> !reactions().excuses(node, line))
                .map(Symptoms::ofLogLine)
                .toList();
    }

    /** The lines after the overlap of two tails of a log. A repeated panic has no time stamp, so only its position shows that it is new. */
    static List<String> added(List<String> before, List<String> now) {
        for (int shared = Math.min(before.size(), now.size()); shared > 0; shared--) {
            // The last line may have been incomplete.
            String last = before.get(before.size() - 1);
            if (now.get(shared - 1).startsWith(last)
                    && now.subList(0, shared - 1).equals(before.subList(before.size() - shared, before.size() - 1))) {
                return now.subList(now.get(shared - 1).equals(last) ? shared : shared - 1, now.size());
            }
        }
        return now.stream().filter(line -> !before.contains(line)).toList();
    }

    /** Any thread may call it. */
    ErrorReactions reactions() {
        return new ErrorReactions(reactions);
    }
}
