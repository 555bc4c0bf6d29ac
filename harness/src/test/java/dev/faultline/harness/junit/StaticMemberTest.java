package dev.faultline.harness.junit;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Suites of what no class alone can say. */
@ChaosTest(seconds = 1, nodes = 2, options = "reads=fresh")
class StaticMemberTest {
    /** Two of them may differ in their names. */
    private static final class Named extends Memory.System {
        private final String name;
        private final List<String> asked = new ArrayList<>();

        private Named(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public void onceUp(Cluster cluster, Options options) {
            asked.add(cluster.names() + " " + options.get("reads"));
            if (asked.size() < 3) {
                throw new IllegalStateException("no quorum yet");
            }
        }
    }

    private static final Named OURS = new Named("ours");

    private static Workload<?> work() {
        return new Memory.Work();
    }

    @Test
    void the_system_of_a_field_is_run_and_told_once_that_it_is_up(ChaosRun run) {
        assertThat(run).isValid();
        assertThat(Json.read(run.folder().test(), TestRecord.class).system()).isEqualTo("ours");
        assertThat(OURS.asked).containsOnly("[n1, n2] fresh").hasSize(3);
    }

    @ChaosTest(workload = Memory.Work.class)
    private static class Two {
        static final SystemUnderTest ONE = new Named("one");
        static final Named OTHER = new Named("other");
    }

    @ChaosTest(workload = Memory.Work.class)
    private static class Empty {
        static final @org.jspecify.annotations.Nullable SystemUnderTest NOTHING = null;
    }

    @Test
    void it_has_to_be_one() {
        refused(Two.class, "system: " + Two.class.getName() + " has more than one SystemUnderTest: ONE, OTHER");
        refused(Empty.class, Empty.class.getName() + ".NOTHING: is null");
        refused(
                Alone.class,
                "system: not set in @ChaosTest, and " + Alone.class.getName()
                        + " has no static field or method of type SystemUnderTest");
    }

    private static void refused(Class<?> suite, String complaint) {
        assertThatThrownBy(() -> ChaosMethod.of(suite, StaticMemberTest.class.getDeclaredMethod("it_has_to_be_one"))
                        .orElseThrow()
                        .cells())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(complaint);
    }
}

/** Stands in no other class that might have one. */
@ChaosTest(workload = Memory.Work.class)
class Alone {}
