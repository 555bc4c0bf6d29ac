package dev.faultline.harness.fault.kind.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.StagedCluster;
import dev.faultline.harness.fault.kind.process.Kill;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.PaperSystem;
import dev.faultline.harness.system.RebuildSteps;
import dev.faultline.harness.system.RebuildsMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RebuildInjectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final StagedCluster cluster = new StagedCluster(3);
    private final Store store = new Store();
    private final Field field = new Field(cluster, store, cluster.field.options(), cluster.clock);
    private final EmptiedMembers emptied = new EmptiedMembers();
    private final List<String> events = new ArrayList<>();

    /** Runs on the staged hosts; n2 leads. */
    private final class Store implements PaperSystem, RebuildsMembers, HasLeader {
        Optional<RebuildSteps> steps = Optional.empty();
        boolean keepsVolume;
        boolean refusesEmptyMember;
        int wipes;

        @Override
        public String name() {
            return "store";
        }

        @Override
        public Optional<Process> process(Node node) {
            return cluster.system.process(node);
        }

        @Override
        public boolean ready(Node node) {
            return process(node).isPresent();
        }

        @Override
        public void start(Node node, Cluster all, Options options, boolean fresh) {
            events.add("start " + node);
            if (!refusesEmptyMember) {
                cluster.host(node.name()).start();
            }
        }

        @Override
        public Optional<Node> leader(Cluster all) {
            return Optional.of(all.node("n2"));
        }

        @Override
        public Optional<RebuildSteps> rebuildSteps(String node) {
            return steps;
        }

        @Override
        public void wipe(Node node, Cluster all, Map<String, String> variables) {
            assertThat(process(node)).isEmpty();
            events.add("wipe " + node + " " + variables);
            wipes++;
        }

        @Override
        public Storage storage(Node node, Cluster all) {
            return new Storage("container-" + wipes, List.of("volume-" + (keepsVolume ? 0 : wipes)), List.of());
        }
    }

    @BeforeEach
    void pollLessOften() {
        cluster.clock.letPausesPass();
    }

    private static RebuildMember of(String node) {
        return new RebuildMember(new TreeSet<>(List.of(node)));
    }

    private Evidence rebuild(String node) {
        Injection injection = emptied.inject(of(node), field);
        injection.observe();
        injection.heal();
        return injection.evidence();
    }

    /** A step that fails this many times. */
    private Action.Step step(String name, int failures) {
        AtomicInteger calls = new AtomicInteger();
        return (node, all, timeout) -> {
            events.add(name + " on " + node);
            if (calls.incrementAndGet() <= failures) {
                throw new IllegalStateException("not now");
            }
            return "done";
        };
    }

    private void declareCommand(int failures) {
        store.steps = Optional.of(new RebuildSteps(
                Optional.of(fill -> step(fill.apply("forget {member} ${member}"), failures)),
                Optional.of(fill -> step(fill.apply("promote {member}"), 0)),
                Map.of("REPLACES", "{member-host}"),
                Optional.empty(),
                TIMEOUT));
    }

    private void declareCatchUp(int failures) {
        store.steps = Optional.of(new RebuildSteps(
                Optional.empty(), Optional.empty(), Map.of(), Optional.of(step("caught-up", failures)), TIMEOUT));
    }

    @Test
    void the_survivors_take_turns_with_the_command_and_the_leader_begins() {
        declareCommand(1);

        assertThat(rebuild("n3").proved()).isTrue();
        assertThat(events)
                .containsExactly(
                        "wipe n3 {REPLACES=n3.test}",
                        "forget n3 ${member} on n2",
                        "forget n3 ${member} on n1",
                        "start n3",
                        "promote n3 on n2");
    }

    @Test
    void a_volume_that_stays_leaves_it_unproved() {
        store.keepsVolume = true;
        Evidence evidence = rebuild("n1");

        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.summary()).contains("KEPT");
    }

    @Test
    void the_member_is_not_started_after_a_command_that_keeps_failing() {
        declareCommand(Integer.MAX_VALUE);
        Evidence evidence = rebuild("n1");

        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.measurements()).containsEntry("outcome", "COMMAND_FAILED");
        assertThat(events).doesNotContain("start n1");
    }

    @Test
    void no_random_fault_follows_a_member_that_does_not_join() {
        Kill kill = new Kill(new TreeSet<>(List.of("n2")));
        assertThat(emptied.allows(kill, field)).isTrue();
        store.refusesEmptyMember = true;

        assertThat(rebuild("n1").measurements()).containsEntry("outcome", "UNDECLARED");
        assertThat(emptied.allows(kill, field)).isFalse();
    }

    @Test
    void a_member_that_is_only_ready_still_counts_as_empty() {
        assertThat(rebuild("n1").measurements()).containsEntry("outcome", "READY");

        assertThat(emptied.allows(of("n1"), field)).isTrue();
        assertThat(emptied.allows(of("n2"), field)).isFalse();
        assertThatThrownBy(() -> rebuild("n2")).hasMessageContaining("too few members");
        assertThat(store.wipes).isEqualTo(1);
    }

    @Test
    void another_member_may_be_wiped_once_the_first_has_caught_up() {
        declareCatchUp(2);
        rebuild("n1");

        assertThat(events).filteredOn("caught-up on n1"::equals).hasSize(3);
        assertThat(emptied.allows(of("n2"), field)).isTrue();
    }

    @Test
    void a_member_that_never_catches_up_has_not_joined() {
        declareCatchUp(Integer.MAX_VALUE);

        assertThat(rebuild("n1").measurements()).containsEntry("outcome", "NOT_JOINED");
    }

    @Test
    void a_member_that_answered_reads_must_answer_them_again() {
        emptied.readWith(
                node -> Optional.of(() -> Optional.of("permission denied").filter(any -> store.wipes > 0)));
        Evidence evidence = rebuild("n1");

        assertThat(evidence.proved()).isFalse();
        assertThat(evidence.summary()).contains("n1 had not caught up", "permission denied");
    }

    @Test
    void a_member_that_refused_reads_before_need_not_answer_them() {
        emptied.readWith(node -> Optional.of(() -> Optional.of("not the leader")));

        assertThat(rebuild("n1").measurements()).containsEntry("outcome", "READY");
    }

    @Test
    void nothing_is_wiped_while_a_peer_is_down() {
        cluster.host("n3").crash();

        assertThatThrownBy(() -> rebuild("n1")).hasMessageContaining("n3");
        assertThat(store.wipes).isZero();
    }
}
