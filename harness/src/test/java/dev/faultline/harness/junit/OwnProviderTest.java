package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnProviderTest {

    /** It is its own provider, so that a test can tell which source a provider came from. */
    private record Lab(String deploys) implements ProviderSource, Provider {
        @Override
        public String name() {
            return "lab";
        }

        @Override
        public Optional<String> missing() {
            return Optional.empty();
        }

        @Override
        public boolean injects(String kind) {
            return false;
        }

        @Override
        public boolean choosesLatency() {
            return false;
        }

        @Override
        public Provider ready(Optional<String> image, Steps steps) {
            return this;
        }

        @Override
        public Cluster provide(String run, int nodes, Ports ports) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void two_systems_do_not_share_a_provider_because_theirs_have_one_name() {
        for (Lab lab : List.of(new Lab("shop"), new Lab("queue"))) {
            SystemUnderTest system = Systems.image(lab.deploys()).provider(lab).build();

            assertThat(SerialRunExecutor.provider(
                            new ProviderChoice(lab, system, Map.of()), Options.resolve(List.of(), Map.of())))
                    .isSameAs(lab);
        }
    }

    @Test
    void such_a_system_runs_on_no_other_provider() {
        SystemUnderTest system = Systems.image("shop").provider(new Lab("shop")).build();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> system.requireRunsOn(SerialRunExecutor.source("memory")))
                .withMessage("--provider: shop runs on lab, not on memory");
    }
}
