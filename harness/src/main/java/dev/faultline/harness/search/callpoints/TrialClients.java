package dev.faultline.harness.search.callpoints;

import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.HasSingleOperations;
import dev.faultline.harness.client.capability.HasSingleOperations.Script;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.search.frame.DrawnOperations;
import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.OnDemandOperations.Request;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.frame.SearchTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Chooses and sends the operations of trials. A workload with {@link HasSingleOperations scripts} gives each trial data of its own. Any other
 * is stepped through its generator, until that yields the wanted function.
 */
final class TrialClients {
    /** Counts and statuses in a check's output are smaller than this, so they do not pass for a trial's value. */
    private static final long FIRST_VALUE = 100_001;

    private static final int DRAWS_MAX = 100;
    private static final Duration DRAW_TIMEOUT = Duration.ofSeconds(30);

    /** An operation that is ready to be sent, with the lists of its rivals. Without any, the generator's next operation is the rival. */
    record Prepared(Request request, List<List<Operation>> rivals) {}

    /** Starts the nodes that have crashed, if it is time to look for them. */
    interface CrashCheck {
        /**
         * @param unserved whether the latest operation has failed
         * @return whether a node had to be started
         */
        boolean restartCrashed(boolean unserved);
    }

    final OnDemandOperations operations;
    final ClientHistory history;
    private final DrawnOperations drawn;
    private final Workload<?> workload;
    private final Options options;
    private final SearchTimer timer;

    /** The position in the history at which each script began. */
    private final List<Integer> scriptRanks = new ArrayList<>();

    private final Set<Operation> dueReads = new LinkedHashSet<>();
    private final Map<String, Integer> sent = new TreeMap<>();
    private List<Operation> latestReads = List.of();
    private CrashCheck crashes = unserved -> false;
    private volatile boolean unserved;
    private long sentAt;

    TrialClients(Workload<?> workload, Workload.Shape shape, Options options, SearchTimer timer) {
        this.workload = workload;
        this.options = options;
        this.timer = timer;
        this.drawn = new DrawnOperations(workload.operations(shape, options));
        this.operations = new OnDemandOperations(drawn, shape.nodes());
        this.history = new ClientHistory(shape.nodes());
        this.sentAt = timer.now();
    }

    /** The workload's functions, the writes first. */
    List<String> functions() {
        Set<String> all = new TreeSet<>(workload.functions(options));
        if (all.isEmpty()) {
            throw new SearchEnded("the workload " + workload.name() + " does not declare its functions");
        }
        if (workload instanceof HasSingleOperations scripted) {
            all.addAll(scripted.onlyInScripts());
        }
        return all.stream().sorted(Comparator.comparing(this::isRead)).toList();
    }

    boolean isRead(String function) {
        return workload.reads().contains(function);
    }

    boolean isJourney() {
        return workload instanceof ReplaysJourney;
    }

    /** The only step of a journey to try; empty for all. */
    Optional<String> onlyStep() {
        return JourneyOutline.onlyWrite(options.all().get(ReplaysJourney.STEP.name()));
    }

    /** The only step of a journey that races against it; empty for any. */
    Optional<String> onlyRival() {
        return JourneyOutline.onlyWrite(options.all().get(ReplaysJourney.RIVAL.name()));
    }

    /** Without them, nothing reads the results between trials. */
    boolean hasScripts() {
        return workload instanceof HasSingleOperations;
    }

    /**
     * Sends what must come before an operation.
     *
     * @param settle waits for the work of each, and gets its function
     * @return empty if the generator does not yield this function, as with a final read
     */
    Optional<Prepared> prepare(String function, Consumer<String> settle) {
        if (!(workload instanceof HasSingleOperations scripted)) {
            return drawUntil(function, settle).map(request -> new Prepared(request, List.of()));
        }
        Script script = begin(scripted, function);
        dueReads.addAll(latestReads);
        for (Operation operation : script.before()) {
            perform(Request.of(operation));
            settle.accept(operation.function());
        }
        return Optional.of(new Prepared(Request.of(script.operation()), script.rivals()));
    }

    private Script begin(HasSingleOperations scripted, String function) {
        Script script = scripted.script(function, FIRST_VALUE + (long) HasSingleOperations.VALUES * scriptRanks.size());
        scriptRanks.add(history.nextRank());
        latestReads = script.reads();
        return script;
    }

    /**
     * A script for a sample, or else the generator's next operation. The caller must send them all, in this order. An inspection reads only
     * the results of the last such script, because a read may hold a resource, such as a lock.
     */
    List<Request> round(String function) {
        if (!(workload instanceof HasSingleOperations scripted)) {
            return draw(DRAW_TIMEOUT).stream().toList();
        }
        Script script = begin(scripted, function);
        return Stream.concat(script.before().stream(), Stream.of(script.operation()))
                .map(Request::of)
                .toList();
    }

    private Optional<Request> drawUntil(String function, Consumer<String> settle) {
        for (int draws = 0; draws < DRAWS_MAX; draws++) {
            Optional<Request> next = draw(DRAW_TIMEOUT);
            if (next.isEmpty() || next.get().operation().function().equals(function)) {
                return next;
            }
            perform(next.get());
            settle.accept(next.get().operation().function());
        }
        return Optional.empty();
    }

    Optional<Request> draw(Duration limit) {
        CompletableFuture<Request> next = drawn.draw();
        operations.wake();
        timer.await(limit, next);
        return next.cancel(false) ? Optional.empty() : Optional.of(next.join());
    }

    CompletableFuture<Completion> send(Request request) {
        if (request.thread() == Context.FAULTS) {
            sentAt = timer.now();
            return operations.send(request);
        }
        sent.merge(request.operation().function(), 1, Integer::sum);
        CompletableFuture<Completion> result = invoke(request);
        sentAt = timer.now();
        return result;
    }

    /** Every wait for the system sends operations, so a crash cannot make one of them run out. */
    private CompletableFuture<Completion> invoke(Request request) {
        if (crashes.restartCrashed(unserved)) {
            sentAt = timer.now();
        }
        unserved = false;
        return operations.send(request).thenApply(done -> {
            unserved = !isServed(done);
            return done;
        });
    }

    /** Sets what precedes each operation of a client. */
    void beforeEachOperation(CrashCheck check) {
        crashes = check;
    }

    /** Notes that a check for crashes has just been made, so that none comes between a trap and its operation. */
    void crashesWereChecked() {
        unserved = false;
    }

    Completion perform(Request request) {
        return timer.join(send(request));
    }

    /** Performs a step whose operations do not count as {@link #sent}, so that the control of a repetition stays short. */
    boolean uncounted(BooleanSupplier step) {
        Map<String, Integer> earlier = sent();
        try {
            return step.getAsBoolean();
        } finally {
            sent.clear();
            sent.putAll(earlier);
        }
    }

    /** How many operations were sent, by function, other than reads of the results. */
    Map<String, Integer> sent() {
        return new TreeMap<>(sent);
    }

    /** When the latest operation or step of a fault began, other than a read of the results. */
    long sentAt() {
        return sentAt;
    }

    boolean isServed(Completion completion) {
        return completion.outcome() == Completion.Outcome.OK || completion.is(FailureKind.DECLINED);
    }

    /** Reads the data of the latest script, and of those that have not been seen right. Returns the first error. */
    Optional<String> readResults() {
        dueReads.addAll(latestReads);
        return dueReads.stream()
                .map(read -> timer.join(invoke(Request.of(read))))
                .filter(result -> !isServed(result))
                .map(result -> "a read failed: " + result.error())
                .findFirst();
    }

    void discardReads() {
        history.discardReads(workload.reads());
    }

    void resultsWereRight() {
        dueReads.clear();
    }

    /** Where the scripts began that own these values. */
    List<Integer> ranksOf(List<Long> values) {
        return values.stream()
                .map(value -> Math.floorDiv(value - FIRST_VALUE, HasSingleOperations.VALUES))
                .filter(script -> script >= 0 && script < scriptRanks.size())
                .map(script -> scriptRanks.get(script.intValue()))
                .toList();
    }
}
