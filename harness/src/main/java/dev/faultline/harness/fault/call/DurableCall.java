package dev.faultline.harness.fault.call;

/**
 * A call of a migration that has made something permanent. Its points count only the messages that {@link DurableCalls#counter} accepts.
 *
 * @param after the moment at which the change is permanent, and the caller does not know it yet
 * @param before the moment before its request reaches the callee
 * @param statement what it has made permanent, such as {@code ALTER notes}, or {@code COMMIT of UPDATE notes +1} for two statements
 */
public record DurableCall(CallPoint after, CallPoint before, String statement) {}
