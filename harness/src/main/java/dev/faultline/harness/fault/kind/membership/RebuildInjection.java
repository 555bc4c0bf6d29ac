package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.kind.process.Revival;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.system.RebuildSteps;
import dev.faultline.harness.system.RebuildsMembers;
import dev.faultline.harness.system.RebuildsMembers.Storage;
import dev.faultline.harness.time.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A member that has lost its container and its volumes. The heal changes the membership, starts the member, and waits until it has
 * caught up. The proof is that the container and the volumes are new, and that the member is ready again.
 */
final class RebuildInjection implements Injection {
    private static final Duration POLL = Duration.ofMillis(200);

    /** How long a healthy member may take to show the latest writes. */
    private static final Duration CONTROL_TIME = Duration.ofSeconds(3);

    /** A server may open its port before its peers tell it that they know it with other data. */
    private static final Duration MUST_RUN_FOR = Duration.ofSeconds(2);

    private final Field field;
    private final Revival revival;
    private final RebuildsMembers system;
    private final RebuildSteps steps;
    private final Node node;
    private final List<Node> peers;
    private final MemberReads reads;
    private final Consumer<RebuildOutcome> joined;
    private final Storage old;
    private final List<String> story = new ArrayList<>();
    private final long from;
    private volatile boolean hurried;
    private @Nullable RebuildOutcome outcome;
    private long to;

    /** @param joined is told how the member has rejoined */
    RebuildInjection(Field field, String name, List<String> group, MemberReads ofRun, Consumer<RebuildOutcome> joined) {
        this.field = field;
        this.revival = new Revival(field);
        this.system = (RebuildsMembers) field.system();
        this.steps = system.rebuildSteps(name).orElse(RebuildSteps.NONE);
        this.node = field.cluster().node(name);
        this.peers = group.stream()
                .filter(other -> !other.equals(name))
                .map(field.cluster()::node)
                .toList();
        this.joined = joined;
        revival.awaitAnswers(group);
        // A follower may refuse all reads, so they count only for a member that has answered them before.
        boolean answers = ofRun.checkOf(node)
                .filter(check -> repeat(CONTROL_TIME, check).isEmpty())
                .isPresent();
        this.reads = answers ? ofRun : MemberReads.NONE;
        this.old = system.storage(node, field.cluster());
        revival.signal(node, revival.victim(node), "-KILL");
        if (!revival.gone(node)) {
            throw new IllegalStateException("the process on " + node + " does not exit");
        }
        this.from = field.clock().nanos();
        Map<String, String> variables = new TreeMap<>(steps.variables());
        variables.replaceAll((key, value) -> withMember(value));
        system.wipe(node, field.cluster(), variables);
    }

    /** As in the other placeholders, <code>${member}</code> is a variable of the shell. */
    private String withMember(String text) {
        String name = field.system().topology(field.cluster().names()).nameOf(node.name());
        return text.replaceAll("(?<!\\$)\\{member}", name).replaceAll("(?<!\\$)\\{member-host}", node.address());
    }

    @Override
    public void hurry() {
        hurried = true;
    }

    @Override
    public void observe() {
        to = field.clock().nanos();
    }

    /** A member that does not join is a result, and another attempt would repeat the command on a changed cluster. */
    @Override
    public void heal() {
        if (outcome == null) {
            outcome = join();
            joined.accept(outcome);
        }
    }

    /**
     * Some clusters take a command only on their leader, and refuse it during an election, so the members take turns.
     *
     * @param needed the attempts end when this is false
     * @return false if it has kept failing
     */
    private boolean runOnPeers(
            String name, Function<UnaryOperator<String>, Action.Step> declared, BooleanSupplier needed) {
        Action.Step command = declared.apply(this::withMember);
        List<String> leaders =
                field.leaders(field.system().topology(field.cluster().names()));
        List<Node> order = peers.stream()
                .sorted(Comparator.comparing(peer -> !leaders.contains(peer.name())))
                .toList();
        AtomicInteger attempts = new AtomicInteger();
        Optional<String> failure = repeat(
                steps.timeout(),
                () -> failureOf(command, order.get(attempts.getAndIncrement() % order.size()))
                        .filter(any -> needed.getAsBoolean()));
        failure.ifPresent(text -> story.add("rebuild." + name + " " + text));
        return failure.isEmpty();
    }

    private RebuildOutcome join() {
        if (!steps.command().map(step -> runOnPeers("run", step, () -> true)).orElse(true)) {
            return RebuildOutcome.COMMAND_FAILED;
        }
        try {
            field.system().start(node, field.cluster(), field.options(), false);
            if (!steps.afterStart()
                    .map(step -> runOnPeers("after-start", step, this::runs))
                    .orElse(true)) {
                return RebuildOutcome.COMMAND_FAILED;
            }
            revival.awaitAnswers(List.of(node.name()));
            List<Supplier<Optional<String>>> checks = catchUpChecks();
            Await.until(field.clock(), MUST_RUN_FOR, POLL, () -> hurried || !runs());
            Optional<String> lack = repeat(
                    steps.timeout(),
                    () -> checks.stream()
                            .filter(check -> runs())
                            .flatMap(check -> check.get().stream())
                            .findFirst());
            revival.awaitAnswers(List.of(node.name()));
            if (lack.isEmpty()) {
                story.add(node + (checks.isEmpty() ? " is ready again" : " is ready again and has caught up"));
                return checks.isEmpty() ? RebuildOutcome.READY : RebuildOutcome.CAUGHT_UP;
            }
            story.add(node + " had not caught up after " + Excerpts.seconds(steps.timeout()) + ": " + lack.get());
        } catch (IllegalStateException | ProviderException e) {
            story.add(String.valueOf(e.getMessage()));
        }
        return system.rebuildSteps(node.name()).isPresent() ? RebuildOutcome.NOT_JOINED : RebuildOutcome.UNDECLARED;
    }

    private List<Supplier<Optional<String>>> catchUpChecks() {
        List<Supplier<Optional<String>>> checks = new ArrayList<>();
        steps.caughtUp()
                .ifPresent(step -> checks.add(() -> failureOf(step, node).map(text -> "rebuild.caught-up " + text)));
        reads.checkOf(node).ifPresent(checks::add);
        return checks;
    }

    private boolean runs() {
        return field.system().process(node).isPresent();
    }

    /** Returns the last failure if no attempt succeeds in time. */
    private Optional<String> repeat(Duration limit, Supplier<Optional<String>> attempt) {
        AtomicReference<Optional<String>> last = new AtomicReference<>(Optional.empty());
        Await.until(field.clock(), field.timeout(limit), POLL, () -> {
            last.set(attempt.get());
            return Objects.requireNonNull(last.get()).isEmpty() || hurried;
        });
        return Objects.requireNonNull(last.get());
    }

    private Optional<String> failureOf(Action.Step step, Node where) {
        try {
            step.run(where, field.cluster(), steps.timeout());
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("was interrupted");
        } catch (Exception e) {
            String message = Secrets.mask(Objects.requireNonNullElse(e.getMessage(), e.toString()));
            return Optional.of("failed on " + where + ": " + Excerpts.line(message));
        }
    }

    @Override
    public Evidence evidence() {
        Storage now = system.storage(node, field.cluster());
        boolean isNew = !now.container().equals(old.container()) && Collections.disjoint(now.volumes(), old.volumes());
        Map<String, Object> measurements = new TreeMap<>(Map.of(
                "oldContainer", old.container(),
                "newContainer", now.container(),
                "oldVolumes", old.volumes(),
                "newVolumes", now.volumes()));
        Optional.ofNullable(outcome).ifPresent(known -> measurements.put(RebuildOutcome.KEY, known.name()));
        List<String> parts = new ArrayList<>(List.of(
                isNew
                        ? node + " got a new container and lost "
                                + old.volumes().size() + (old.volumes().size() == 1 ? " volume" : " volumes")
                        : node + " has KEPT its container or a volume"));
        now.sharedAt().forEach(target -> parts.add("the volume at " + target + " is shared, and stays"));
        parts.addAll(story);
        return new Evidence(
                isNew && outcome != null && !outcome.isFailure(),
                from,
                to,
                "the member's container and volumes are new, and it is ready again",
                String.join("; ", parts),
                measurements);
    }
}
