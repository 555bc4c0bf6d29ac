package dev.faultline.clients.internal.http;

/** A read, or one of its pages, failed, was cut short or came too late, as may happen during any fault. The read has no result. */
final class MissingPage extends Exception {
    private static final long serialVersionUID = 1;

    MissingPage(String message) {
        super(message);
    }
}
