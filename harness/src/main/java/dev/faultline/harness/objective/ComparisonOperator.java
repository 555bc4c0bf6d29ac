package dev.faultline.harness.objective;

/** The operator that compares a measured value with its bound. */
enum ComparisonOperator {
    LESS("<"),
    AT_MOST("<="),
    MORE(">"),
    AT_LEAST(">=");

    private final String sign;

    ComparisonOperator(String sign) {
        this.sign = sign;
    }

    String sign() {
        return sign;
    }

    boolean holds(double value, double bound) {
        return switch (this) {
            case LESS -> value < bound;
            case AT_MOST -> value <= bound;
            case MORE -> value > bound;
            case AT_LEAST -> value >= bound;
        };
    }

    /** Whether the bound is an upper bound. */
    boolean boundsAbove() {
        return this == LESS || this == AT_MOST;
    }
}
