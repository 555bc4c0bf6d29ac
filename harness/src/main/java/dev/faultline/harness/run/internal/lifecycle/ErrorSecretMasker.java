package dev.faultline.harness.run.internal.lifecycle;

import dev.faultline.harness.client.UnreadableData;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.run.Recorder;
import dev.faultline.harness.secret.Secrets;
import java.util.Set;

/**
 * Masks secrets in the error texts of operations before they are recorded or checked. Values are left alone, and so are the error texts that
 * checkers compare: a password that happens to be one of their words must not change a verdict.
 *
 * @param answers the workload's error texts that are answers of the system
 */
record ErrorSecretMasker(Recorder next, Set<String> answers) implements Recorder {

    @Override
    public void invoked(Invocation invocation) {
        next.invoked(invocation);
    }

    @Override
    public void completed(Invocation invocation, long nanos, Completion completion) {
        next.completed(invocation, nanos, masked(completion));
    }

    private Completion masked(Completion completion) {
        String error = completion.error();
        if (error == null || answers.contains(error)) {
            return completion;
        }
        String kept = error.startsWith(UnreadableData.SAID) ? UnreadableData.SAID : "";
        return new Completion(
                completion.outcome(), completion.value(), kept + Secrets.mask(error.substring(kept.length())));
    }

    @Override
    public void flush() {
        next.flush();
    }
}
