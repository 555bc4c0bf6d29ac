package dev.faultline.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.guided.Draft;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.option.Amounts;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.RunStatus;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import dev.faultline.series.KeepPolicy;
import dev.faultline.series.RunSummary;
import dev.faultline.workloads.register.Register;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoundPlannerTest {
    private static final HuntScope SCOPE = Hunts.scope();

    private static final int ROUNDS = 12;

    /** The arguments of the first rounds after these results. */
    private static List<List<String>> plan(HuntScope scope, long seed, RoundResult... learned) {
        return plan(scope, seed, ROUNDS, learned);
    }

    private static List<List<String>> plan(HuntScope scope, long seed, int rounds, RoundResult... learned) {
        List<List<String>> asked = new ArrayList<>();
        RoundResolver recorder = new RoundResolver() {
            @Override
            public TestSettings common() {
                return TestSettings.DEFAULTS;
            }

            @Override
            public dev.faultline.harness.settings.Test of(
                    String workload, TestSettings settings, Map<String, String> variables, Seed own) {
                asked.add(Stream.concat(
                                settings.arguments(Path::toString).stream(),
                                Stream.of("--workload", workload, "--seed", "" + own.value()))
                        .toList());
                return new TestBuilder(scope.system(), new Register()).build(own);
            }

            @Override
            public Draft.Tests drafts(String workload, TestSettings settings, KeepPolicy kept) {
                return draft -> new TestBuilder(scope.system(), new Register()).build(draft.seed());
            }

            @Override
            public boolean choosesLatency() {
                return false;
            }
        };
        RoundPlanner planner = new RoundPlanner(scope, recorder, new Seed(seed), Duration.ZERO, outcome -> false);
        Stream.of(learned).forEach(planner::learn);
        for (int i = 0; i < rounds && planner.hasNext(); i++) {
            RoundPlanner.Round round = planner.next(Duration.ofHours(1));
            RunSummary passed = RunSummary.ofStatus(0, RunStatus.VALID, "", "run");
            round.search().over(round.test(), new RunFolder(Path.of("no such run")), passed);
        }
        return asked;
    }

    @Test
    void a_journey_has_one_search_and_no_other_round() {
        List<List<String>> rounds = plan(Hunts.withJourney(new Register()), 1);

        assertThat(rounds.get(0)).contains("journey", "race every-write", "kill every-write");
        assertThat(rounds.subList(1, ROUNDS)).allMatch(round -> round.contains("register"));
    }

    @Test
    void a_journey_alone_gets_the_whole_budget_and_ends_the_hunt() {
        HuntScope scope = Hunts.withJourney();
        Duration budget = Duration.ofSeconds(20);

        assertThat(plan(scope, 1)).hasSize(1);
        assertThat(new TierRoundPlanner(scope, scope.checks(), budget).next(TestSettings.DEFAULTS, budget))
                .map(plan -> plan.settings().get(Setting.TIME_LIMIT))
                .contains(budget);
    }

    @Test
    void an_upgrade_has_rounds_of_its_own_and_runs_alone_before_it_meets_other_faults() {
        HuntScope base = Hunts.withTraps(false);
        List<HuntScope.AllowedFault> faults = new ArrayList<>(base.faults());
        faults.add(new HuntScope.AllowedFault("upgrade", new VersionChange(), false, true));
        HuntScope scope = new HuntScope(
                base.system(),
                base.checks(),
                faults,
                base.targets(),
                base.nodeCounts(),
                List.of(),
                base.reach(),
                false);

        List<String> withUpgrade = values(plan(scope, 1, 60), "--faults").stream()
                .filter(words -> words.contains("upgrade"))
                .toList();

        assertThat(withUpgrade).startsWith("upgrade").contains("partition+upgrade");
        assertThat(InjectionStyle.CRASHES.faults(scope)).noneMatch(HuntScope.AllowedFault::isUpgrade);
    }

    private static List<String> values(List<List<String>> rounds, String option) {
        return rounds.stream()
                .filter(round -> round.contains(option))
                .map(round -> round.get(round.indexOf(option) + 1))
                .toList();
    }

    private static Duration time(List<List<String>> rounds, int round, String option) {
        return Amounts.duration(option, values(rounds, option).get(round));
    }

    private static HuntScope inTiers(String... faults) {
        Topology tiers = new Topology(
                List.of(),
                List.of(
                        new Topology.Group("api", List.of("n1"), 1, List.of("db"), false),
                        new Topology.Group("db", List.of("n2"), 1, List.of(), false)),
                List.of());
        SystemUnderTest system = (SystemUnderTest) java.lang.reflect.Proxy.newProxyInstance(
                Hunts.class.getClassLoader(),
                new Class<?>[] {SystemUnderTest.class, Registers.Offered.class},
                (proxy, method, arguments) ->
                        method.getName().equals("topology") ? tiers : method.invoke(SCOPE.system(), arguments));
        return Hunts.inRealTime(
                new HuntScope(
                        system,
                        SCOPE.checks(),
                        Stream.of(faults)
                                .map(word -> new HuntScope.AllowedFault(
                                        word, Faults.named(word.split("@", 2)[0]), false, true))
                                .toList(),
                        SCOPE.targets(),
                        List.of(2),
                        List.of(),
                        SCOPE.reach(),
                        false),
                false);
    }

    @Test
    void a_hunt_on_tiers_begins_at_every_call_and_later_hits_each_link() {
        List<List<String>> rounds = plan(inTiers("kill", "pause", "connection"), 1);

        assertThat(rounds.subList(0, 3))
                .allSatisfy(round ->
                        assertThat(round).contains("race every-write", "reset every-write", "kill every-write"));
        assertThat(values(rounds, "--faults")).contains("connection:lost-reply@api/db,pause@db+kill@api");
    }

    @Test
    void a_hunt_on_tiers_stays_within_the_allowed_faults() {
        HuntScope scope = inTiers("kill@api", "pause");

        assertThat(plan(scope, 1, 1).get(0))
                .containsSequence("--targets", "api")
                .contains("kill every-write")
                .doesNotContain("reset every-write");
        assertThat(TierRoundPlanner.linkFaults(scope)).isEmpty();
    }

    @Test
    void one_seed_gives_one_sequence_of_rounds() {
        assertThat(plan(SCOPE, 1)).isEqualTo(plan(SCOPE, 1)).isNotEqualTo(plan(SCOPE, 2));
    }

    @Test
    void the_first_rounds_cover_every_workload_and_very_different_faults() {
        List<List<String>> rounds = plan(SCOPE, 1);
        assertThat(values(rounds, "--workload")).contains("register", "append", "bank");
        assertThat(rounds.get(0)).containsSequence("--faults", "kill", "--targets", "all");
        assertThat(rounds.get(1)).containsSequence("--faults", "partition", "--targets", "leader");
        assertThat(rounds.get(2)).doesNotContain("--faults");
    }

    @Test
    void a_simulated_hunt_begins_with_small_rounds_and_grows() {
        List<List<String>> rounds = plan(SCOPE, 1, 200);

        assertThat(values(rounds.subList(0, 4), "--nodes")).containsOnly("3");
        assertThat(rounds.subList(0, 2)).allMatch(round -> round.contains("request-bursts=yes"));
        assertThat(values(rounds.subList(0, 20), "--nodes")).contains("5");
        assertThat(rounds.subList(0, 20))
                .anyMatch(round -> round.contains("--trap"))
                .anyMatch(round -> round.contains("--final-restart"));
        assertThat(rounds.subList(100, rounds.size()))
                .anyMatch(round -> round.contains("--faults") && !round.contains("request-bursts=yes"));
    }

    @Test
    void a_simulated_hunt_sets_traps_only_where_their_effect_applies() {
        assertThat(plan(Hunts.scope(List.of(), Map.of(), List.of("disk")), 1, 100).stream()
                        .flatMap(List::stream))
                .anyMatch(word -> word.startsWith("eio "))
                .noneMatch(word -> word.matches("torn (?!sync).*|full (sync|delete).*"));
    }

    @Test
    void a_simulated_hunt_without_kills_sets_no_trap_and_restarts_no_node() {
        assertThat(plan(Hunts.scope(List.of(), Map.of(), List.of("pause")), 1, 50))
                .noneMatch(round -> round.contains("--trap") || round.contains("--final-restart"));
    }

    @Test
    void the_workload_of_a_named_guarantee_comes_first_and_gets_most_rounds() {
        HuntScope scope = Hunts.scope(List.of(), Map.of("consistency", "snapshot-isolation"), List.of());
        List<String> workloads = values(plan(scope, 1), "--workload");
        assertThat(workloads).startsWith("append").contains("register");
        assertThat(workloads).filteredOn("append"::equals).hasSizeGreaterThan(ROUNDS / 2);
    }

    @Test
    void no_round_leaves_the_allowed_faults_or_changes_an_option_of_the_user() {
        HuntScope scope = Hunts.scope(List.of("bank"), Map.of("accounts", "77"), List.of("pause", "loss"));
        List<List<String>> rounds = plan(scope, 1);
        assertThat(values(rounds, "--faults")).isNotEmpty().allMatch(words -> words.matches("((pause|loss)[,+]?)+"));
        assertThat(rounds).allMatch(round -> round.contains("accounts=77"));
    }

    @Test
    void a_kill_that_is_allowed_for_one_node_only_reaches_no_other_by_a_trigger_or_a_final_restart() {
        List<List<String>> anywhere =
                plan(Hunts.inRealTime(Hunts.scope(List.of(), Map.of(), List.of("kill", "disk:slow")), false), 1);
        List<List<String>> aimed =
                plan(Hunts.inRealTime(Hunts.scope(List.of(), Map.of(), List.of("kill@n1", "disk:slow")), false), 1);

        assertThat(anywhere)
                .anyMatch(round -> round.contains("--trap"))
                .anyMatch(round -> round.contains("--final-restart"));
        assertThat(aimed).noneMatch(round -> round.contains("--trap") || round.contains("--final-restart"));
    }

    @Test
    void a_missed_failover_lengthens_the_faults() {
        HuntScope real = Hunts.withTraps(false);
        assertThat(time(plan(real, 1), 1, "--fault-hold")).hasSeconds(10);
        RoundResult missed = Hunts.troubled("failover", false, true, false);
        assertThat(time(plan(real, 1, missed), 1, "--fault-hold")).hasSeconds(15);
    }

    @Test
    void a_starved_round_lengthens_the_time_between_faults() {
        RoundResult starved = Hunts.troubled("crashes", true, false, false);
        assertThat(time(plan(SCOPE, 1, starved), 0, "--fault-interval"))
                .isEqualTo(time(plan(SCOPE, 1), 0, "--fault-interval").multipliedBy(2));
    }

    @Test
    void a_cluster_that_restarts_slowly_is_kept_for_longer() {
        HuntScope real = Hunts.withTraps(false);
        RoundResult few = Hunts.result("register", "crashes", "valid", 100, 2);
        RoundResult many = Hunts.result("register", "crashes", "valid", 100, 13);

        assertThat(time(plan(real, 1, many), 0, "--time-limit")).hasSeconds(30);
        assertThat(time(plan(real, 1, few), 0, "--time-limit")).hasSeconds(60);
        assertThat(time(plan(real, 1, few, few, few, few, few), 0, "--time-limit"))
                .hasSeconds(120);
    }

    @Test
    void a_longer_round_sends_no_more_operations() {
        RoundResult few = Hunts.result("register", "crashes", "valid", 100, 2);
        assertThat(plan(Hunts.withTraps(false), 1).get(0)).containsSequence("--rate", "490");
        assertThat(plan(Hunts.withTraps(false), 1, few).get(0)).containsSequence("--rate", "245");
    }

    @Test
    void the_final_reads_of_a_large_round_get_more_time() {
        TestSettings small = TestSettings.DEFAULTS
                .withText(Setting.RATE, "60")
                .withText(Setting.TIME_LIMIT, "30s")
                .withText(Setting.OP_TIMEOUT, "2s");
        assertThat(RealTimeRoundSettings.withTimeToReadAll(small).get(Setting.OP_TIMEOUT))
                .hasSeconds(2);
        assertThat(RealTimeRoundSettings.withTimeToReadAll(small.withText(Setting.RATE, "490"))
                        .get(Setting.OP_TIMEOUT))
                .hasSeconds(6);
    }

    @Test
    void a_workload_that_cannot_run_gets_fewer_rounds() {
        RoundResult crashed = Hunts.result("append", "crashed", 0, 0);
        assertThat(values(plan(SCOPE, 1), "--workload"))
                .filteredOn("append"::equals)
                .hasSizeGreaterThan(3);
        assertThat(values(plan(SCOPE, 1, crashed, crashed, crashed), "--workload"))
                .filteredOn("append"::equals)
                .hasSize(1);
    }

    @Test
    void no_load_exceeds_the_rate_that_the_system_states() {
        var system = Systems.image("db").ports(Ports.client(80)).usualRate(7.5).build();
        HuntScope scope = new HuntScope(
                system, SCOPE.checks(), List.of(), List.of(), List.of(1), List.of(), SCOPE.reach(), false);

        assertThat(InjectionStyle.values())
                .extracting(style -> RoundLoad.of(
                                scope.checks().get(0), style, 0, scope, new LearnedSettings(system), new Seed(1).dice())
                        .rate())
                .containsOnly(7.5);
    }
}
