package dev.faultline.harness.net;

/** An impairment of traffic other than a constant delay. It applies to open and new connections while it is active. */
public sealed interface Impairment {

    /** Its name in faults, proxies and reports. */
    String word();

    /**
     * A bandwidth limit for each connection.
     *
     * @param kilobytesPerSecond in thousands of bytes, 1 to 1000
     */
    record Bandwidth(int kilobytesPerSecond) implements Impairment {
        public Bandwidth {
            within("kilobytesPerSecond", kilobytesPerSecond, 1, 1000);
        }

        @Override
        public String word() {
            return "bandwidth";
        }
    }

    /**
     * Fragmentation: data arrives in small fragments, with a pause after each.
     *
     * @param bytes the maximum size of a fragment, 8 to 1024; a fragment has more than half of this size
     * @param pauseMicros the length of a pause, 100 to 20000
     */
    record Slicer(int bytes, int pauseMicros) implements Impairment {
        public Slicer {
            within("sliceBytes", bytes, 8, 1024);
            within("pauseMicros", pauseMicros, 100, 20_000);
        }

        @Override
        public String word() {
            return "slicer";
        }
    }

    /**
     * Traffic is delayed by a varying amount.
     *
     * @param mostMillis the maximum delay, 2 to 10000; delays are uniformly distributed between 0 and this value
     */
    record Jitter(int mostMillis) implements Impairment {
        public Jitter {
            within("mostMillis", mostMillis, 2, 10_000);
        }

        @Override
        public String word() {
            return "jitter";
        }
    }

    /** Connections are reset: open ones at once, new ones as soon as they carry data. */
    record Reset() implements Impairment {
        @Override
        public String word() {
            return "reset";
        }
    }

    /** Connections stay open but carry no data. They are closed when the impairment ends, because data is missing. */
    record HalfOpen() implements Impairment {
        @Override
        public String word() {
            return "half-open";
        }
    }

    private static void within(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + ": must be " + min + " to " + max + ", not " + value);
        }
    }
}
