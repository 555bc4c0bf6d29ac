package dev.faultline.node.paxos;

/** Maps log slots to register keys that sort in slot order. */
final class SlotKeys {
    /** A key that sorts after every slot's key. */
    static final String END = "2";

    private static final long FIRST = 1_000_000_000_000_000L;

    private SlotKeys() {}

    static String key(long slot) {
        return Long.toString(FIRST + slot);
    }

    static long slot(String key) {
        return Long.parseLong(key) - FIRST;
    }
}
