package dev.faultline.clients.internal.http;

import java.util.Map;

/**
 * One declared operation: its request, and how to interpret the reply.
 *
 * @param prefix the path of the client's URL, which precedes the path of each request
 */
record Endpoint(
        Signature signature, String prefix, RequestTemplate template, Outcomes outcomes, Results results, Pages pages) {

    /** @param shared the whole {@code client} setting */
    static Endpoint of(Signature signature, Declared operation, Declared shared, String prefix) {
        if (operation.isMapping()) {
            operation.allow(signature.keys());
        }
        RequestTemplate template = RequestTemplate.of(operation, shared, signature.placeholders());
        for (String placeholder : signature.required()) {
            if (!template.uses(placeholder)) {
                throw operation.wrong("the request must use {" + placeholder + "}");
            }
        }
        if (signature.function().equals("open")
                && (template.uses("account") != template.uses("balance")
                        || template.uses("account") == template.uses("balances"))) {
            throw operation.wrong("the request must use either {balances}, to open all accounts at once, or {account}"
                    + " and {balance}, to open one");
        }
        if (signature.settings().contains("rejected")
                && operation.get("rejected").isEmpty()) {
            throw operation.wrong("rejected is missing: it says which reply means that "
                    + (signature.function().equals("cas") ? "the key held another value" : "funds are short")
                    + ", as in rejected: 409");
        }
        if (signature.required().contains("key")
                && signature.settings().contains("absent")
                && operation.get("absent").isEmpty()
                && !signature.section().equals("counter")) {
            throw operation.wrong("absent is missing: it says which reply means that there is no value, as in"
                    + " absent: 404 or absent: /value=null");
        }
        return new Endpoint(
                signature,
                prefix,
                template,
                Outcomes.of(operation, shared),
                Results.of(operation),
                Pages.of(operation, template));
    }

    Request request(Map<String, ?> values) {
        Request request = template.fill(values);
        return prefix.isEmpty() ? request : request.to(prefix + request.target());
    }

    boolean hasIdempotencyKey() {
        return template.uses(Signature.ID);
    }
}
