package dev.faultline.harness.store;

/** Whose problem a cause of an UNKNOWN verdict is. */
public enum CauseGroup {
    MACHINE("the machine was too slow"),
    SYSTEM("the system did not serve"),
    SETUP("the setup is wrong"),
    TEST("the test was too weak or too short");

    private final String sentence;

    CauseGroup(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
