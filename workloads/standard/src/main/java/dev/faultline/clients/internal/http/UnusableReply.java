package dev.faultline.clients.internal.http;

/** A reply does not match the declaration. The outcome of its operation is unknown. */
final class UnusableReply extends Exception {
    private static final long serialVersionUID = 1;

    UnusableReply(String message) {
        super(message);
    }
}
