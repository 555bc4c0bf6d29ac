package dev.faultline.harness.run.resolve;

import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Lacking;
import dev.faultline.harness.fault.ScheduleFile;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.Trigger;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.option.TimeLimitException;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.system.SystemUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the faults of {@code --schedule}, and checks that the test can inject them. */
record ScheduleFileLoader(Path file, FaultKindResolver selection) {
    FaultPlan plan() {
        for (Setting<?> setting : Setting.OF_RANDOM_FAULTS) {
            if (!selection.settings().isDefault(setting)) {
                throw new IllegalArgumentException("--schedule: already sets the faults and their times; leave out "
                        + setting + " (or --schedule)");
            }
        }
        List<Scheduled> scheduled = read();
        Lacking unsupported = selection
                .provider()
                .unsupported(scheduled.stream().map(Scheduled::kind).distinct().toList());
        for (Scheduled fault : scheduled) {
            selection.requireInjected("--schedule", fault.kind());
            selection.requireFitting("--schedule", Faults.named(fault.kind(), selection.system()));
            FaultKindResolver.requireAvailable(
                    "--schedule: " + file + ": fault " + fault.number(),
                    fault.kind() + " " + fault.fault().shape(),
                    unsupported.of(fault.kind(), fault.fault().shape()));
        }
        FaultTimingOptions.requireTriggers("--schedule", scheduled, selection);
        requireListed(scheduled);
        return FaultPlan.scheduled(scheduled);
    }

    private void requireListed(List<Scheduled> scheduled) {
        List<String> all = scheduled.stream().map(Scheduled::kind).toList();
        selection.requireUse(all);
        for (FaultKind kind : Faults.available()) {
            int count = Collections.frequency(all, kind.name());
            // The groups of a stack may be upgraded one after another.
            if (count > selection.limit(kind) && selection.upgradeCheck(kind).isEmpty()) {
                throw new IllegalArgumentException("--schedule: " + file + " has " + count + " of kind " + kind.name()
                        + ", and --option " + kind.listedBy().orElse("") + " lists " + selection.limit(kind));
            }
        }
    }

    private List<Scheduled> read() {
        SystemUnderTest system = selection.system();
        Function<Duration, List<Scheduled>> within = limit -> ScheduleFile.read(
                file, Faults.available(system), InitialNodeNames.of(selection.nodes()), system, limit);
        try {
            return within.apply(selection.settings().get(Setting.TIME_LIMIT));
        } catch (IllegalArgumentException e) {
            String message = "--schedule: " + e.getMessage();
            throw endWithoutLimit(within)
                    .<IllegalArgumentException>map(
                            end -> new TimeLimitException(message, end.plus(FaultPlanner.RECOVERY_TIME)))
                    .orElseGet(() -> new IllegalArgumentException(message, e));
        }
    }

    /** When the last fault of a schedule ends; empty if the schedule is rejected whatever the time limit. */
    private static Optional<Duration> endWithoutLimit(Function<Duration, List<Scheduled>> within) {
        try {
            return within.apply(SettingChecks.TIME_MAX).stream()
                    .map(fault ->
                            fault.end().plus(fault.trigger().map(Trigger::delay).orElse(Duration.ZERO)))
                    .max(Comparator.naturalOrder());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
