package dev.faultline.ci.internal;

import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.internal.SingleTestHistory;
import dev.faultline.harness.store.internal.Symptoms;
import dev.faultline.harness.store.internal.TestHistoryEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The symptoms that a named test mutes.
 *
 * @param reasons why each of them does not fail the test
 */
public record MutedSymptoms(Map<String, String> reasons) {
    public static final MutedSymptoms NONE = new MutedSymptoms(Map.of());

    /** Whether the run has symptoms, and all of them are muted. */
    public boolean mute(List<String> symptoms) {
        return !symptoms.isEmpty() && reasons.keySet().containsAll(symptoms);
    }

    /** A violation outranks a doubt in a verdict. A muted one must not hide it, so it is then a symptom too. */
    public List<String> symptoms(VerdictRecord verdict) {
        List<String> symptoms = new ArrayList<>(Symptoms.orCauses(verdict));
        if (verdict.kind() == VerdictKind.INVALID && mute(symptoms)) {
            symptoms.addAll(Symptoms.ofDoubts(verdict));
        }
        return symptoms;
    }

    /** Says for each muted symptom whether the test still shows it. */
    public List<String> remarks(SingleTestHistory track) {
        List<String> remarks = new ArrayList<>();
        reasons.forEach((symptom, reason) -> {
            int runs = 0;
            for (SingleTestHistory.Session session : track.sessions()) {
                boolean seen = session.results().stream()
                        .anyMatch(result -> result.symptoms().contains(symptom));
                runs = seen
                        ? 0
                        : runs
                                + session.results().stream()
                                        .mapToInt(TestHistoryEntry::runs)
                                        .sum();
            }
            remarks.add(track.test() + ": the muted symptom \"" + symptom + "\" (" + reason + ") "
                    + (runs == 0
                            ? "still appears."
                            : "did not appear in the last " + (runs == 1 ? "run." : runs + " runs.")));
        });
        return remarks;
    }
}
