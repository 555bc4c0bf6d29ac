package dev.faultline.harness.search.callpoints;

import dev.faultline.checkers.collections.EffectChecker;
import dev.faultline.checkers.history.FailureKind;
import dev.faultline.checkers.history.History;
import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.FailureClassifier;
import dev.faultline.harness.client.capability.DeclaresWrites;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.drill.record.EffectsRecord;
import dev.faultline.harness.drill.writes.IdempotentRetries;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.call.ApplicationCrash;
import dev.faultline.harness.fault.call.CallFault;
import dev.faultline.harness.fault.call.RelayedLinks;
import dev.faultline.harness.fault.kind.process.Kill;
import dev.faultline.harness.fault.trigger.NodeExit;
import dev.faultline.harness.fault.trigger.OnDemandFaults;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.search.callpoints.DataProblem.Kind;
import dev.faultline.harness.search.journey.JourneyEffectReader;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.store.CheckResultRecord.Outcome;
import dev.faultline.harness.store.CheckResultRecord.When;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.time.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The system of a real run, as a search sees it. */
final class RunningSystem implements SearchedSystem {
    private static final Pattern NUMBER = Pattern.compile("(?<!\\d)\\d{1,18}(?!\\d)");
    private static final Duration POLL = Duration.ofMillis(10);

    private final CallSearchSetup.Parts run;
    private final Field field;
    private final OnDemandFaults faults;
    private final Predicate<Set<String>> mayHit;
    private final RelayedLinks links;
    private final IntSupplier capacity;
    private final JourneyEffectReader journeyEffects;
    private final AtomicInteger openOperations = new AtomicInteger();
    private final AtomicInteger applicationCrashes = new AtomicInteger();
    private final Map<Invocation, Future<Completion>> copies = new ConcurrentHashMap<>();
    private volatile @Nullable Invocation latestWrite;
    private long restartEndsAt;

    RunningSystem(
            CallSearchSetup.Parts run,
            Field field,
            OnDemandFaults faults,
            Predicate<Set<String>> mayHit,
            RelayedLinks links,
            IntSupplier capacity) {
        this.capacity = capacity;
        this.run = run;
        this.field = field;
        this.faults = faults;
        this.mayHit = mayHit;
        this.links = links;
        restartEndsAt = field.clock().nanos();
        journeyEffects = new JourneyEffectReader(run.test(), field);
    }

    /** Performs an operation. Its outcome includes that of its copy, and is unknown if the application has crashed meanwhile. */
    Completion invoke(ClientProcess client, Invocation invocation) throws Exception {
        Optional<Completion> effect = journeyEffects.read(client, invocation);
        if (effect.isPresent()) {
            return effect.get();
        }
        if (isIdempotent(invocation.function())) {
            latestWrite = invocation;
        }
        int crashes = applicationCrashes.get();
        Completion done;
        openOperations.incrementAndGet();
        try {
            done = client.invoke(invocation);
        } catch (Exception e) {
            if (applicationCrashes.get() == crashes) {
                throw e;
            }
            done = FailureClassifier.unknown(invocation.value(), e, e.toString());
        } finally {
            openOperations.decrementAndGet();
        }
        if (applicationCrashes.get() != crashes) {
            return Completion.info(invocation.value(), FailureKind.OTHER, "the application was killed");
        }
        Future<Completion> copy = copies.remove(invocation);
        return copy == null ? done : IdempotentRetries.together(done, copy.get());
    }

    @Override
    public int add(CallFault fault) {
        if (!CallFault.staysInRelay(fault)) {
            noteRestart();
        }
        return faults.add(fault, Duration.ZERO, List.of());
    }

    @Override
    public List<NodeExit> findCrashes(@Nullable String lastFault) {
        return faults.crashedNodes().find(lastFault);
    }

    @Override
    public void endTrials() {
        faults.crashedNodes().endTrials();
    }

    @Override
    public Optional<String> restart(String node) {
        noteRestart();
        return faults.crashedNodes().restart(node, run.stopped());
    }

    private void noteRestart() {
        restartEndsAt = field.clock().nanos()
                + field.timeout(field.system().restartsWithin()).toNanos();
    }

    @Override
    public Duration restartTimeLeft() {
        return Duration.ofNanos(Math.max(0, restartEndsAt - field.clock().nanos()));
    }

    @Override
    public int roomForStacks() {
        return capacity.getAsInt();
    }

    @Override
    public String groupOf(String node) {
        return RelayedLinks.group(field.system().topology(field.cluster().names()), node);
    }

    @Override
    public boolean isProved(int fault) {
        return faults.proof(fault).isPresent();
    }

    @Override
    public boolean awaitRecovery() {
        return faults.awaitRecovery(run.stopped());
    }

    @Override
    public Optional<Fault> crashOf(CallLink link) {
        if (field.system() instanceof ServesOneApplication served) {
            return served.application().map(this::crashOf);
        }
        return Optional.of(new TreeSet<>(Set.of(link.callerNode())))
                .filter(nodes -> !link.callerNode().isEmpty() && mayHit.test(nodes))
                .map(Kill::new);
    }

    private Fault crashOf(ServesOneApplication.Restartable application) {
        return new ApplicationCrash(
                () -> {
                    applicationCrashes.incrementAndGet();
                    links.refuse(true);
                },
                () -> {
                    try {
                        application.stop();
                        // A retry of the old instance must not get through.
                        Await.until(
                                field.clock(),
                                run.test().opTimeout().plusSeconds(1),
                                POLL,
                                () -> openOperations.get() == 0);
                    } finally {
                        links.refuse(false);
                    }
                    application.start();
                });
    }

    @Override
    public boolean declineUnreadTls() {
        return links.declineUnreadTls();
    }

    @Override
    public boolean isIdempotent(String function) {
        return run.retries().covers(function);
    }

    @Override
    public boolean usesServerIds() {
        return run.test().system() instanceof DeclaresWrites declared
                && declared.usesServerIds(run.test().workload().name());
    }

    /** The copy goes to another entry node if there is one, because a lock in one process is not enough. */
    @Override
    public Future<?> sendCopy() {
        Invocation write = Objects.requireNonNull(latestWrite);
        List<String> entry =
                InitialNodeNames.ofClients(field.system(), field.cluster().names());
        return copies.computeIfAbsent(
                write,
                any -> run.retries().copy(write, field.cluster().node(entry.get((write.thread() + 1) % entry.size()))));
    }

    @Override
    public boolean isRetrying() {
        return !run.retries().isIdle();
    }

    @Override
    public Set<Invocation> acknowledgedLater() {
        return run.retries().acknowledged();
    }

    @Override
    public boolean hasEffectsOrChecks() {
        return run.effects().isNeeded() || run.checks().hasChecks();
    }

    @Override
    public List<DataProblem> problems(History history) {
        List<DataProblem> problems = new ArrayList<>();
        for (EffectsRecord.Listing listing : run.effects().read(field.cluster(), history)) {
            String list = listing.content().list();
            if (listing.problem().isEmpty()) {
                listing.content().violations(history).forEach(violation -> problems.add(problem(list, violation)));
            } else {
                problems.add(DataProblem.about(
                        Kind.UNANSWERED, "the list " + list + " could not be read: " + listing.problem(), List.of()));
            }
        }
        run.checks().evaluateNow((check, answer) -> {
            if (check.when() != When.SOMETIMES && answer.outcome() != Outcome.TRUE) {
                boolean silent = answer.outcome() == Outcome.NO_ANSWER;
                boolean certain = check.when() == When.ALWAYS && answer.outcome() == Outcome.FALSE;
                problems.add(DataProblem.about(
                        silent ? Kind.UNANSWERED : certain ? Kind.WRONG : Kind.MAY_BE_LATE,
                        "the check \"" + check.name() + (silent ? "\" gave no answer" : "\" is false")
                                + (answer.output().isEmpty()
                                        ? ""
                                        : ": " + Excerpts.line(Secrets.mask(answer.output()))),
                        numbersIn(answer.output())));
            }
        });
        return problems;
    }

    /** A user's check may print the rows that are wrong. */
    private static List<Long> numbersIn(String output) {
        return NUMBER.matcher(output)
                .results()
                .map(number -> Long.valueOf(number.group()))
                .toList();
    }

    private static DataProblem problem(String list, EffectChecker.Violation violation) {
        String what = switch (violation.kind()) {
            case MISSING -> " is missing from " + list;
            case REPEATED -> " is in " + list + " more than once";
            case ORPHANED -> " is in " + list + ", but not stored";
        };
        return DataProblem.about(
                violation.kind() == EffectChecker.Kind.REPEATED ? Kind.WRONG : Kind.MAY_BE_LATE,
                "the value " + violation.value() + what,
                List.of(violation.value()));
    }
}
