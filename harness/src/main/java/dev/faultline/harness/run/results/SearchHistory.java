package dev.faultline.harness.run.results;

import dev.faultline.harness.search.frame.TrialMemory;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.history.TestHistory;
import dev.faultline.harness.store.history.TriedPoints;
import dev.faultline.harness.store.upgrade.OldSymptomNames;
import dev.faultline.harness.store.view.Symptoms;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Connects the searches at calls to the {@link TestHistory} of a results directory, whatever has started them. */
public record SearchHistory(Path results) {
    /** The same test, which knows what was tried before if it is a sample. */
    public Test recall(Test test) {
        return !test.settings().has(Setting.TRIAL_TIME)
                ? test
                : test.with(
                        Setting.TRIED_BEFORE,
                        forgivingMuted(TestHistory.read(results).tried(test.name()), test.settings()));
    }

    /** Failures come first in a sample, and take long to confirm. Muted ones would leave no time for the other trials. */
    static List<TriedPoints> forgivingMuted(List<TriedPoints> lines, TestSettings settings) {
        List<String> always = settings.get(Setting.MUTED).stream()
                .filter(symptom -> !settings.get(Setting.MUTED_UNDER_ONE_FAULT).contains(symptom))
                .toList();
        return lines.stream()
                .map(line -> areMuted(line.symptoms(), always) ? line.withoutFailures() : line)
                .toList();
    }

    private static boolean areMuted(List<String> symptoms, List<String> mutes) {
        return !symptoms.isEmpty()
                && symptoms.stream()
                        .allMatch(symptom -> mutes.stream().anyMatch(muted -> OldSymptomNames.matches(muted, symptom)));
    }

    /** Adds the trials of a finished run. A failure to do so is printed, and changes no verdict. */
    public void remember(Test test, RunFolder run, VerdictRecord verdict, boolean stopped, Instant now) {
        if (!test.settings().get(Setting.TRAP).planTrials()) {
            return;
        }
        List<String> symptoms = Stream.concat(
                        Symptoms.orCauses(verdict).stream(),
                        verdict.kind() == VerdictKind.INVALID ? Symptoms.ofDoubts(verdict).stream() : Stream.empty())
                .toList();
        try {
            SearchRecord.read(run)
                    .map(search -> stopped || mustBeRepeated(search, test.settings(), verdict.kind(), symptoms)
                            ? TrialMemory.onlyFailures(search)
                            : TrialMemory.of(search))
                    .filter(tried -> !tried.isEmpty())
                    .map(tried -> new TriedPoints(
                            test.name(), test.settings().get(Setting.TEST_NAME), now.toString(), tried, symptoms))
                    .ifPresent(line -> TestHistory.append(results, line));
        } catch (UncheckedIOException e) {
            TestHistoryRecorder.warn(e);
        }
    }

    /**
     * A sample may fail without a guilty trial, as with a fatal log line. If its trials counted as tried, the next sample would take others
     * and pass. One that has lacked the time must get on, and so must one whose failure is muted.
     */
    static boolean mustBeRepeated(
            SearchRecord search, TestSettings settings, VerdictKind verdict, List<String> symptoms) {
        return settings.has(Setting.TRIAL_TIME)
                && search.unfinished() == null
                && !areMuted(symptoms, settings.get(Setting.MUTED))
                && !verdict.word().equals(settings.find(Setting.EXPECT).orElse(VerdictKind.VALID.word()));
    }
}
