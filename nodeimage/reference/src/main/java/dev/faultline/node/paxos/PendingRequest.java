package dev.faultline.node.paxos;

import dev.faultline.node.part.Service;
import dev.faultline.node.protocol.Request;
import dev.faultline.node.protocol.Response;

/** A pending client request, which gets only one response. */
final class PendingRequest {
    final Request request;
    private final Service.Answer answer;
    private boolean answered;

    PendingRequest(Request request, Service.Answer answer) {
        this.request = request;
        this.answer = answer;
    }

    /** Sends the response, unless one was already sent. */
    void answer(Response response) {
        if (!answered) {
            answered = true;
            answer.give(response);
        }
    }

    boolean answered() {
        return answered;
    }
}
