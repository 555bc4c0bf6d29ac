package dev.faultline.harness.run.internal.verdict;

import dev.faultline.harness.objective.Objectives;
import dev.faultline.harness.run.internal.load.OverloadVerdict;
import java.util.List;

/** The rules on overload, backups and objectives. */
final class DrillRules {
    private DrillRules() {}

    static List<Result> overloadEnded(StoredRun run) {
        return OverloadVerdict.find(run.measured().metrics()).stream()
                .map(finding -> Result.check(finding, Cause.STAYED_OVERLOADED, Cause.OVERLOAD_UNDECIDED))
                .toList();
    }

    static List<Result> backupRestores(StoredRun run) {
        return run.measured().backup().stream()
                .map(backup -> Result.check(backup.finding(), Cause.BAD_BACKUP, Cause.BACKUP_UNDECIDED))
                .toList();
    }

    static List<Result> objectivesWereMet(StoredRun run) {
        Objectives objectives = run.measured().objectives();
        return objectives.outcomes().isEmpty()
                ? List.of()
                : List.of(Result.check(objectives.finding(), Cause.OBJECTIVE_MISSED, Cause.OBJECTIVE_UNDECIDED));
    }
}
