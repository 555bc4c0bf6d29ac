package dev.faultline.harness.search.frame;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.search.frame.OnDemandOperations.Request;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Steps through the workload's generator. It sends nothing itself, because the search decides when each operation is sent. */
public final class DrawnOperations implements OnDemandOperations.Source {
    private Generator generated;
    private @Nullable CompletableFuture<Request> drawn;

    public DrawnOperations(Generator generated) {
        this.generated = generated;
    }

    /** The generator's next operation. The caller must send it, or cancel the result before it is done. */
    public synchronized CompletableFuture<Request> draw() {
        drawn = new CompletableFuture<>();
        return drawn;
    }

    @Override
    public synchronized Optional<Request> poll(Context clients) {
        if (drawn != null && !drawn.isDone()) {
            Next next = generated.next(clients);
            if (next instanceof Next.Ready ready && drawn.complete(new Request(ready.operation(), ready.thread()))) {
                generated = ready.rest();
            } else if (next instanceof Next.Pending pending) {
                generated = pending.waiting();
            }
        }
        return Optional.empty();
    }

    @Override
    public synchronized void completed(Context clients, Invocation invocation, Completion completion) {
        generated = generated.completed(clients, invocation, completion);
    }
}
