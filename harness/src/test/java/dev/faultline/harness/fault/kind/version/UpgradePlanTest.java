package dev.faultline.harness.fault.kind.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.run.resolve.FaultPlanner;
import dev.faultline.harness.run.resolve.ProviderSupport;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.time.Seed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UpgradePlanTest {
    private final ScriptedStack stack =
            new ScriptedStack().group("db", true, Set.of(), "n3", "n4").group("api", true, Set.of(), "n1", "n2");

    private List<Fault> planned(String faults, Map<String, String> options) {
        TestSettings settings = TestSettings.DEFAULTS
                .with(Setting.FAULTS, List.of(faults))
                .with(Setting.OPTIONS, options)
                .with(Setting.TIME_LIMIT, Duration.ofMinutes(1));
        ProviderSupport docker = new ProviderSupport("docker", any -> true, any -> true, false, any -> Map.of());
        return new FaultPlanner(settings, stack, 4, docker)
                .plan(new Seed(1)).plan().faults().stream()
                        .map(entry -> entry.resolve(InitialNodeNames.of(4), null))
                        .toList();
    }

    @Test
    void a_plan_has_one_upgrade_of_all_groups_unless_the_stack_rolls_back() {
        assertThat(planned("upgrade", Map.of()))
                .map(Fault::summary)
                .containsExactly("upgrade n1, then n2, then n3, then n4");

        stack.rollback = true;
        assertThat(planned("upgrade", Map.of())).hasSizeGreaterThan(1);
    }

    @Test
    void an_aim_limits_it_to_one_group() {
        assertThat(planned("upgrade@api", Map.of())).map(Fault::summary).containsExactly("upgrade n1, then n2");
    }

    @Test
    void it_can_come_during_a_partition() {
        assertThat(planned("partition+upgrade", Map.of())).map(Fault::kind).containsExactly("partition", "upgrade");
    }

    @Test
    void without_a_second_version_the_refusal_names_the_setting_and_the_option() {
        stack.declared = false;

        assertThatThrownBy(() -> planned("upgrade", Map.of()))
                .hasMessage("--faults: upgrade needs a second version; set x-faultline.upgrade to {from: FILE} or"
                        + " {to: FILE}, or pass --option upgrade-to=IMAGE");
        assertThat(planned("upgrade", Map.of("upgrade-to", "app:2"))).hasSize(1);
    }

    @Test
    void the_option_names_one_valid_image() {
        assertThatThrownBy(() -> planned("upgrade", Map.of("upgrade-to", "app:2,app:3")))
                .hasMessageContaining("name one image, not 2");
        assertThatThrownBy(() -> planned("upgrade", Map.of("upgrade-to", "app?2")))
                .hasMessageContaining("not a valid image name");
    }
}
