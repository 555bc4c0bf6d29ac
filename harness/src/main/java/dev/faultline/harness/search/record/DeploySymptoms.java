package dev.faultline.harness.search.record;

/** The second parts of the symptoms {@code deploy: ...}, which a journey and an upgrade under load share. */
public final class DeploySymptoms {
    public static final String DOES_NOT_START = "new version does not start";
    public static final String FAILS = "new version fails";
    public static final String WRONG_DATA = "wrong data";
    public static final String SIDE_BY_SIDE = "side by side";
    public static final String ROLLBACK = "rollback";

    private DeploySymptoms() {}
}
