package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.Volume;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Containerized.class)
class SavedDataIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A guest has its disk at {@code /disk}, and no volume holds {@code /plain}. */
    private static final String IN_EACH =
            "for place in /named /anonymous /plain /disk; do (mkdir -p $place/$1; cd $place/$1; %s); done";

    private static final String FILL =
            IN_EACH.formatted("""
            mkdir -m 750 dir; echo one >dir/changed; echo two >'a b'; echo three >chowned; ln -s dir link
            chown 70:71 dir chowned; chmod 640 chowned""") + "; rm /etc/debian_version; head -c 100M /dev/urandom >/named/large";

    /** The changed file keeps its size and its time. */
    private static final String DAMAGE = IN_EACH.formatted("""
            cp -p dir/changed old; echo ONE >dir/changed; touch -r old dir/changed
            rm 'a b' link; mkdir -p link new/deep; chown 0:0 dir chowned; chmod 777 . dir""") + "; echo >/etc/debian_version; echo >>/named/large";

    private static final String LIST =
            IN_EACH.formatted("pwd; find . -printf '%p %y %U:%G %m\\n' | sort; find . -type f -exec md5sum {} + | sort")
                    + "; ls /etc; md5sum /named/large";

    private static final Guest GUEST = new Guest() {
        @Override
        public String image() {
            return Containerized.nodeImage();
        }

        @Override
        public void configure(CreateContainerCmd command, Node node, Cluster cluster) {
            idleWithVolumes(command, cluster);
        }
    };

    private static final Neighbour NEIGHBOUR = new Neighbour() {
        @Override
        public String name() {
            return "store";
        }

        @Override
        public String image() {
            return Containerized.nodeImage();
        }

        @Override
        public void configure(CreateContainerCmd command, Cluster cluster) {
            idleWithVolumes(command, cluster);
        }
    };

    private static void idleWithVolumes(CreateContainerCmd command, Cluster cluster) {
        Mount named = new Mount()
                .withType(MountType.VOLUME)
                .withSource(Guests.of(cluster).volume("named"))
                .withTarget("/named");
        command.withEntrypoint("sleep", "infinity")
                .withExposedPorts(List.of())
                .withVolumes(new Volume("/anonymous"))
                .withHostConfig(HostConfig.newHostConfig().withMounts(List.of(named)));
    }

    private record Stack(Guests guests, Node node) {
        void startGuest() {
            guests.start(node, GUEST, new Guests.Terms(Optional.of("/disk"), false));
        }

        void start() {
            startGuest();
            guests.replacer().startPresent(NEIGHBOUR);
        }

        void kill() {
            guests.replacer().container(node).orElseThrow().kill();
            guests.replacer().container(NEIGHBOUR).orElseThrow().kill();
        }

        String run(String script) {
            return guests.exec(node, TIMEOUT, List.of("sh", "-ec", script, "sh", "guest"))
                            .orThrow()
                    + guests.exec(NEIGHBOUR, TIMEOUT, List.of("sh", "-ec", script, "sh", "neighbour"))
                            .orThrow();
        }
    }

    @Test
    void each_restore_gives_back_the_saved_files_and_the_copies_end_with_the_cluster() {
        List<String> volumes = new ArrayList<>();
        String image;
        try (Cluster cluster = Containerized.provider().withFailingDisks().provide("saved", 1, Containerized.PORTS)) {
            Stack stack = new Stack(Guests.of(cluster), cluster.node("n1"));
            stack.node.shell().exec("mkdir", "-p", Guests.DISK).orThrow();
            stack.node
                    .shell()
                    .exec("faultline-disk", "mount", "/var/lib/faultline-disk", Guests.DISK)
                    .orThrow();
            stack.startGuest();
            stack.guests.start(NEIGHBOUR);
            stack.run(FILL);
            String saved = stack.run(LIST);
            stack.kill();
            Guests.SavedData data = stack.guests.saveData();

            stack.start();
            for (int round = 0; round < 2; round++) {
                stack.run(DAMAGE);
                assertThat(stack.run(LIST)).isNotEqualTo(saved);
                assertThatThrownBy(data::restore)
                        .isInstanceOf(ProviderException.class)
                        .hasMessageContaining("while it runs");
                stack.kill();
                data.restore();
                stack.start();
                assertThat(stack.run(LIST)).isEqualTo(saved).contains("./chowned f 70:71 640");
            }
            image = stack.guests.replacer().container(stack.node).orElseThrow().imageId();
            Engine.client()
                    .listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(Map.of(OwnerLabel.RUN_LABEL, "saved"))
                    .exec()
                    .stream()
                    .flatMap(container -> container.getMounts().stream())
                    .forEach(mount -> volumes.add(mount.getName()));
        }
        assertThatThrownBy(() -> Engine.client().inspectImageCmd(image).exec()).isInstanceOf(NotFoundException.class);
        assertThat(Engine.client().listVolumesCmd().exec().getVolumes())
                .extracting(InspectVolumeResponse::getName)
                .doesNotContainAnyElementsOf(volumes);
    }
}
