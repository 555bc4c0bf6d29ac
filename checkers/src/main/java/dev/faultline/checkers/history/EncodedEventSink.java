package dev.faultline.checkers.history;

/** Receives events encoded as indexes into a builder's tables. A negative time, index or detail is absent. */
@FunctionalInterface
interface EncodedEventSink {
    void add(int type, int process, int function, int value, long time, long index, int detail);
}
