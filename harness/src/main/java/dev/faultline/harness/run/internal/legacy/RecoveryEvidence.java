package dev.faultline.harness.run.internal.legacy;

/**
 * Decides whether a node has returned to serving a given share of requests.
 *
 * <p>A ratio over all requests since the heal would count the recovery and hide an outage at the end, and a ratio over the
 * last few would sooner or later be met by luck. So this is a cumulative sum test (CUSUM; Page, 1954). Its
 * <i>evidence</i> is the logarithm of how much better the given share explains the latest requests than a clearly smaller
 * share does. For a fully serving node, the evidence grows while fewer than about 12 % of the requests fail,
 * or 4 % if it was flawless.
 */
final class RecoveryEvidence {
    /**
     * The alternative hypothesis is a share that is smaller by this amount, as with one broken replica of five, or one
     * with ten times the errors.
     */
    private static final double CLEARLY_LESS = 0.17;

    /** A fully serving node loses this much with four failures in a row, and must then earn its evidence again. */
    private static final double DROP_MAX = 5.5;

    /** A fully serving node loses a little more than this with one failure, which may be the start of an outage. */
    private static final double NORMAL_DROP = 1.4;

    private final double forSuccess;
    private final double forFailure;
    private double evidence;
    private double peak;

    RecoveryEvidence(double share) {
        double less = Math.max(Math.max(share - CLEARLY_LESS, share / 2), 1 - 10 * (1 - share));
        forSuccess = StrictMath.log(share / less);
        forFailure = StrictMath.log((1 - share) / (1 - less));
    }

    void add(boolean served) {
        evidence += served ? forSuccess : forFailure;
        peak = Math.max(peak, evidence);
        if (evidence <= 0 || peak - evidence > DROP_MAX) {
            evidence = 0;
            peak = 0;
        }
    }

    /** The evidence, as the number of successes in a row that would give as much. */
    long successes() {
        return Math.round(evidence / forSuccess);
    }

    /** Each relapse gives a flaky node another chance of a lucky series, and so raises the evidence that it needs. */
    static boolean outweighs(double evidence, long relapses) {
        return evidence
                > Math.min(0.6 * (double) relapses, 2 + 2.5 * StrictMath.log1p((double) Math.min(relapses, 1000)));
    }

    double evidence() {
        return evidence;
    }

    boolean hasJustFailed() {
        return peak - evidence > NORMAL_DROP;
    }
}
