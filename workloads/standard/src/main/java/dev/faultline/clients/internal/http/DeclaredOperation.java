package dev.faultline.clients.internal.http;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One declared operation: its request, and how to interpret the reply.
 *
 * @param prefix the path of the client's URL, which precedes the path of each request
 */
record DeclaredOperation(
        OperationSignature signature,
        String prefix,
        RequestTemplate template,
        ReplyClassifier outcomes,
        ResultExtractor results,
        PagedReader pages,
        CapturedValues captures) {

    /**
     * What all operations of a client share.
     *
     * @param all the whole {@code client} setting
     * @param credentials the names of the values that the login captures
     * @param expired the conditions under which they must be renewed
     */
    record Shared(DeclarationNode all, String prefix, Set<String> credentials, List<ReplyCondition> expired) {}

    /** @param versions the names of the values that the workload's read captures, if this operation can use them */
    static DeclaredOperation of(
            OperationSignature signature, DeclarationNode operation, Shared shared, Set<String> versions) {
        if (operation.isMapping()) {
            operation.allow(signature.keys());
        }
        List<String> allowed = Stream.of(signature.placeholders(), shared.credentials(), versions)
                .flatMap(Collection::stream)
                .toList();
        RequestTemplate template = RequestTemplate.of(operation, shared.all(), allowed);
        requireComplete(signature, operation, template, versions.stream().anyMatch(template::uses));
        boolean isLogin = signature.equals(OperationSignature.OF_LOGIN);
        boolean canExpire = !isLogin && shared.credentials().stream().anyMatch(template::uses);
        return new DeclaredOperation(
                signature,
                shared.prefix(),
                template,
                ReplyClassifier.of(
                        operation, isLogin ? operation : shared.all(), canExpire ? shared.expired() : List.of()),
                ResultExtractor.of(operation),
                PagedReader.of(operation, template),
                CapturedValues.of(operation, isLogin ? Set.of() : shared.credentials()));
    }

    private static void requireComplete(
            OperationSignature signature, DeclarationNode operation, RequestTemplate template, boolean versioned) {
        if (signature.function().equals("cas") && !versioned && !template.uses("old")) {
            throw operation.wrong("the request must use {old}, or a version that the read captures");
        }
        boolean isWrite = List.of("write", "delete").contains(signature.function());
        if (isWrite && !versioned && operation.get("rejected").isPresent()) {
            throw operation.wrong("rejected applies only to a write that uses a version that the read captures");
        }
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
        if (!isWrite
                && signature.settings().contains("rejected")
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
    }

    PreparedRequest request(Map<String, ?> values) {
        PreparedRequest request = template.fill(values);
        if (values.get(PagedReader.LINK) instanceof String link) {
            return request.to(link);
        }
        return prefix.isEmpty() ? request : request.to(prefix + request.target());
    }

    /**
     * Throws if the outcome is unknown because of a gap in the declaration. A probe checks no data, so any reply to it
     * that is not ok only counts as downtime.
     */
    void requireCovered(RetryingSender.Sent sent) throws UnusableReply {
        Reply reply = sent.reply();
        if (sent.meaning() == ReplyClassifier.Meaning.UNKNOWN && reply != null && !isProbe()) {
            Optional<String> gap = outcomes.gap(reply, signature.hasResult());
            if (gap.isPresent()) {
                throw new UnusableReply(gap.get());
            }
        }
    }

    boolean isProbe() {
        return signature.section().equals(OperationSignature.PROBE);
    }

    boolean hasIdempotencyKey() {
        return template.uses(OperationSignature.ID);
    }
}
