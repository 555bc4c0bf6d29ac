package dev.faultline.checkers.history;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Packs up to eight bytes into a little-endian long, so that one comparison recognizes a short token. */
final class PackedToken {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private PackedToken() {}

    static long at(byte[] bytes, int from) {
        return (long) LONGS.get(bytes, from);
    }

    /** Packs up to eight ASCII characters. */
    static long of(String text) {
        long all = 0;
        for (int i = text.length() - 1; i >= 0; i--) {
            all = (all << 8) | text.charAt(i);
        }
        return all;
    }

    /** Returns a mask that keeps the given number of leading bytes. */
    static long mask(int bytes) {
        return (1L << (8 * bytes)) - 1;
    }
}
