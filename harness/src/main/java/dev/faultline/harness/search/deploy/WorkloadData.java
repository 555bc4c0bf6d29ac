package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.HasSingleOperations;
import dev.faultline.harness.client.capability.HasSingleOperations.Script;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.search.deploy.StoredData.Question;
import dev.faultline.harness.search.frame.DrawnOperations;
import dev.faultline.harness.search.frame.OnDemandOperations.Request;
import dev.faultline.harness.search.frame.SearchEnded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The data of a workload other than a journey. One with {@linkplain HasSingleOperations scripts} writes values and reads them again. Any
 * other shows only whether its operations are served.
 */
final class WorkloadData implements StoredData {
    private static final long FIRST_VALUE = 100_001;
    private static final int SCRIPTS_PER_WRITE = 5;
    private static final int DRAWS = 20;
    private static final int SERVED = 200;
    private static final Duration POLL = Duration.ofMillis(250);

    private final DeploymentParts parts;
    private final Workload<?> workload;
    private final List<String> writes;
    private final DrawnOperations generated;
    private final Set<Operation> reads = new LinkedHashSet<>();
    private long nextValue = FIRST_VALUE;
    private long deadline;

    WorkloadData(DeploymentParts parts, Workload<?> workload, Options options, DrawnOperations generated) {
        this.parts = parts;
        this.workload = workload;
        this.generated = generated;
        writes = workload.functions(options).stream()
                .filter(function -> !workload.reads().contains(function))
                .sorted()
                .toList();
    }

    @Override
    public String fill() {
        beginWaiting();
        List<JourneyReply> replies = new ArrayList<>();
        if (workload instanceof HasSingleOperations scripted) {
            for (int round = 0; round < SCRIPTS_PER_WRITE; round++) {
                for (String write : writes) {
                    Script script = scripted.script(write, nextValue);
                    nextValue += HasSingleOperations.VALUES;
                    replies.add(write(script));
                    reads.addAll(script.reads());
                }
            }
        } else {
            replies.addAll(draw().values());
        }
        replies.stream().filter(reply -> !reply.isAnswered()).findFirst().ifPresent(reply -> {
            throw new SearchEnded("an operation fails on the old version: " + Excerpts.line(reply.problem()));
        });
        return workload instanceof HasSingleOperations ? replies.size() + " writes" : DRAWS + " operations";
    }

    @Override
    public Map<Question, JourneyReply> exercise(Patience patience) {
        beginWaiting();
        if (!(workload instanceof HasSingleOperations scripted)) {
            return draw();
        }
        Map<Question, JourneyReply> replies = new LinkedHashMap<>();
        for (Operation read : reads) {
            Question question = new Question(0, replies.size(), titleOf(read));
            replies.put(question, patience.settle(question, read(read), () -> read(read)));
        }
        long value = nextValue;
        for (String write : writes) {
            replies.put(new Question(0, replies.size(), "a new " + write), write(scripted.script(write, value)));
            value += HasSingleOperations.VALUES;
        }
        return replies;
    }

    private static String titleOf(Operation read) {
        return "the " + read.function() + (read.value() == null ? "" : " of " + read.value());
    }

    /** By function, whether any of its operations was served. */
    private Map<Question, JourneyReply> draw() {
        Map<Question, JourneyReply> replies = new LinkedHashMap<>();
        for (int draws = 0; draws < DRAWS; draws++) {
            CompletableFuture<Request> next = generated.draw();
            parts.operations().wake();
            parts.timer().await(parts.recoveryTime(), next);
            if (next.cancel(false)) {
                break;
            }
            Completion done = perform(next.join());
            Completion last =
                    isServed(done) ? done : performUntilServed(next.join().operation());
            replies.merge(
                    new Question(0, 0, "a " + next.join().operation().function()),
                    replyTo(last, Map.of()),
                    (earlier, later) -> earlier.isAnswered() ? earlier : later);
        }
        return replies;
    }

    private JourneyReply write(Script script) {
        script.before().forEach(this::performUntilServed);
        return replyTo(performUntilServed(script.operation()), Map.of());
    }

    private JourneyReply read(Operation read) {
        Completion done = performUntilServed(read);
        Object value = done.value() instanceof Collection<?> elements
                ? elements.stream().map(String::valueOf).sorted().toList()
                : done.value();
        Map<String, String> fields = new HashMap<>(Map.of("value", String.valueOf(value)));
        if (value instanceof List<?> elements && read.value() == null) {
            fields.put("value.length", Integer.toString(elements.size()));
        }
        return replyTo(done, fields);
    }

    private static JourneyReply replyTo(Completion done, Map<String, String> fields) {
        return isServed(done)
                ? JourneyReply.answered(SERVED, "", fields, false, "")
                : JourneyReply.of(EventType.INFO, null, done.error(), done.failure());
    }

    private static boolean isServed(Completion done) {
        return done.outcome() == Completion.Outcome.OK || done.is(FailureKind.DECLINED);
    }

    private void beginWaiting() {
        deadline = parts.timer().now() + parts.recoveryTime().toNanos();
    }

    /** A container may be ready before it serves. All operations after one start share the recovery time. */
    private Completion performUntilServed(Operation operation) {
        Completion done = perform(Request.of(operation));
        while (!isServed(done) && parts.timer().now() < deadline) {
            parts.containers().requireRunning();
            parts.timer().pause(POLL);
            done = perform(Request.of(operation));
        }
        return done;
    }

    private Completion perform(Request request) {
        return parts.timer().join(parts.operations().send(request));
    }

    @Override
    public Optional<WrongReply> firstFailure(Map<Question, JourneyReply> replies) {
        Difference unserved = new Difference(JourneyReply.STATUS, "a reply", "an error");
        return replies.entrySet().stream()
                .filter(sent -> !sent.getValue().isAnswered())
                .map(sent -> new WrongReply(sent.getKey().title(), sent.getValue(), List.of(unserved)))
                .findFirst();
    }

    @Override
    public boolean showsFill(Map<Question, JourneyReply> replies) {
        return reads.isEmpty()
                || replies.values().stream()
                        .map(reply -> reply.fields().getOrDefault("value", "null"))
                        .anyMatch(value -> !value.equals("null") && !value.equals("[]"));
    }

    @Override
    public Function<Question, Set<String>> learnVaryingFields() {
        return question -> Set.of();
    }

    @Override
    public List<String> warnings() {
        return reads.isEmpty()
                ? List.of("the workload " + workload.name()
                        + " compares no data after a migration; a journey or a set does")
                : List.of();
    }
}
