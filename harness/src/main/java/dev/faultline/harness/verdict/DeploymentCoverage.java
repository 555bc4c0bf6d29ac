package dev.faultline.harness.verdict;

import dev.faultline.harness.verdict.RuleResult.Doubt;
import dev.faultline.harness.verdict.RuleResult.NotChecked;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import java.util.List;

/** How much a search of a deployment has shown. */
sealed interface DeploymentCoverage permits DeployClaimCoverage, MigrationCoverage {
    /** What a VALID verdict may claim. */
    String held();

    /** Why that is too little for a search that has found no failure. */
    List<Doubt> doubts();

    List<NotChecked> gaps();

    static Doubt undecided(String sentence) {
        return new Doubt(Cause.DEPLOYMENT_UNDECIDED, TerminalSanitizer.line(sentence));
    }
}
