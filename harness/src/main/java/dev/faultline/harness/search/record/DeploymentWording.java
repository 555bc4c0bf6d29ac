package dev.faultline.harness.search.record;

import dev.faultline.harness.search.record.DeploymentSeen.Claim;

/** The words that the verdict and the report share for a search of a deployment. */
public final class DeploymentWording {
    /** The name under which a verdict lists the failures of a deployment's claims. */
    public static final String DEPLOY = "deploy";

    /** The same for the failures of an interrupted migration. */
    public static final String MIGRATION = "migration";

    private DeploymentWording() {}

    /** Whether a finding with this name comes from a search of a deployment. */
    public static boolean isChecker(String name) {
        return name.equals(DEPLOY) || name.equals(MIGRATION);
    }

    /** The claim as a clause. */
    public static String statement(Claim claim) {
        return switch (claim) {
            case KEEPS_DATA -> "the new version reads the old version's data and accepts writes";
            case SIDE_BY_SIDE -> "old and new replicas work side by side";
            case ROLLBACK -> "the old version works after a rollback";
        };
    }
}
