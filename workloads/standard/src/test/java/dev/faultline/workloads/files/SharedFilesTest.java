package dev.faultline.workloads.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedFilesTest {
    private static final Workload.Shape SHAPE = new Workload.Shape(2, 4, 20, Duration.ofSeconds(10));

    private final SharedFiles workload = new SharedFiles();
    private final Options options = Options.resolve(workload.options(), Map.of());
    private final MemoryFiles files = new MemoryFiles();
    private final List<Event> events = new ArrayList<>();

    /** Twice as many operations as were planned, so that directories are used again. */
    SharedFilesTest() throws Exception {
        run(workload.operations(SHAPE, options).limit(400));
    }

    @Test
    void every_function_succeeds_on_a_correct_file_system() throws Exception {
        assertThat(verdict()).isInstanceOf(Valid.class);
        assertThat(history().judged()).extracting(call -> call.function()).hasSameElementsAs(workload.functions());
    }

    @Test
    void a_directory_that_vanished_is_found_behind_one_that_does_not_answer() throws Exception {
        files.silent = "d0";
        files.contents.keySet().removeIf(path -> path.startsWith("d5/"));
        assertThat(verdict()).isInstanceOf(Invalid.class).asString().contains("are lost", "did not find d5/");
    }

    @Test
    void a_directory_that_never_answers_leaves_the_verdict_unknown() throws Exception {
        files.silent = "d3";
        assertThat(verdict()).isInstanceOf(Unknown.class).asString().contains("first d3");
    }

    @Test
    void nodes_are_asked_again_until_they_agree() throws Exception {
        events.add(Event.invoke(9, "create", "d0/late"));
        files.late = "d0/late";
        assertThat(verdict()).isInstanceOf(Valid.class);
    }

    @Test
    void garbage_is_kept_for_the_checker_and_half_a_line_is_no_record() {
        assertThat(SharedFiles.records("7\n\0\0" + "8\n09\n1")).containsExactly(7L, "\0\0" + "8", "09");
        assertThat(SharedFiles.records("7\n\0")).containsExactly(7L, "\0");
    }

    private History history() {
        return History.of(events.toArray(Event[]::new));
    }

    private Verdict verdict() throws Exception {
        run(workload.finalOperations(SHAPE, options));
        return workload.checker(options).check(history());
    }

    private void run(Generator first) throws Exception {
        Context context = Context.start(SHAPE.clients(), new Seed(1)).onClients();
        for (Next next = first.next(context); !(next instanceof Next.Done); ) {
            if (next instanceof Next.Ready ready) {
                Operation asked = ready.operation();
                Invocation invocation =
                        new Invocation(0, ready.thread(), ready.thread(), asked.function(), asked.value());
                next = ready.rest()
                        .completed(context, invocation, perform(invocation))
                        .next(context);
            } else if (next instanceof Next.Pending pending) {
                context = context.at(pending.askAgainNanos());
                next = pending.waiting().next(context);
            }
        }
    }

    private Completion perform(Invocation call) throws Exception {
        Completion end;
        try {
            end = workload.apply(files, call);
        } catch (DefiniteFailure e) {
            end = Completion.fail(call.value(), "refused");
        }
        events.add(Event.invoke(0, call.function(), call.value()).with("node", "n" + call.thread() % 2));
        events.add(
                end.error() == null
                        ? Event.ok(0, call.function(), end.value())
                        : Event.fail(0, call.function(), end.value()).withError(end.error()));
        return end;
    }
}
