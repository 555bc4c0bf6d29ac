package dev.faultline.harness.report.stored;

import dev.faultline.harness.store.VerdictRecord.Cited;
import dev.faultline.harness.store.VerdictRecord.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The calls that completed a violation. */
public final class ViolatingCalls {
    private ViolatingCalls() {}

    /** The numbers of the calls at which violations were complete, in the order of invocation. */
    public static List<Integer> calls(ReportInput run) {
        List<Integer> found = new ArrayList<>();
        TreeSet<Long> wanted = new TreeSet<>();
        for (Violation violation : run.verdict().violations()) {
            wanted.add(violation.culprit());
            violation.cited().stream()
                    .filter(Cited::culprit)
                    .map(Cited::invocation)
                    .forEach(wanted::add);
        }
        CallColumns calls = run.calls();
        for (int i = 0; i < calls.size() && !wanted.isEmpty(); i++) {
            boolean ends = wanted.remove(calls.completion(i));
            boolean begins = wanted.remove(calls.index(i));
            if (ends || begins) {
                found.add(i);
            }
        }
        return found;
    }
}
