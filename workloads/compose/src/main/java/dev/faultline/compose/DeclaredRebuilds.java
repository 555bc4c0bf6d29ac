package dev.faultline.compose;

import dev.faultline.compose.service.Environment;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.EngineContainer;
import dev.faultline.harness.cluster.docker.Guest;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.system.RebuildSteps;
import dev.faultline.harness.system.RebuildsMembers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads the setting {@code rebuild} of each group, and wipes the members of a Compose file. */
final class DeclaredRebuilds implements RebuildsMembers {
    static final String KEY = "rebuild";

    private static final List<String> KEYS = List.of("run", "environment", "after-start", "caught-up", "timeout");

    private final Map<String, RebuildSteps> byService = new HashMap<>();
    private final ServicePlacement places;
    private final Function<Node, Guest> guests;

    /**
     * @param directory the working directory of commands on this machine
     * @param guests gives the container of a node's present version
     */
    DeclaredRebuilds(List<Group> groups, Path directory, ServicePlacement places, Function<Node, Guest> guests) {
        this.places = places;
        this.guests = guests;
        for (Group group : groups) {
            group.at()
                    .get(KEY, setting -> steps(setting, directory))
                    .ifPresent(steps -> group.services().forEach(service -> byService.put(service.name(), steps)));
        }
    }

    private static RebuildSteps steps(Setting rebuild, Path directory) {
        rebuild.allow(KEYS);
        return new RebuildSteps(
                rebuild.get("run", run -> DeclaredActions.stepWithPlaceholders(run, directory)),
                rebuild.get("after-start", run -> DeclaredActions.stepWithPlaceholders(run, directory)),
                Environment.variables(rebuild),
                rebuild.get("caught-up", check -> DeclaredActions.step(check, directory)),
                rebuild.get("timeout", DeclaredRebuilds::timeout).orElse(RebuildSteps.NONE.timeout()));
    }

    private static Duration timeout(Setting setting) {
        Duration time = setting.durationOrSeconds();
        if (time.compareTo(Duration.ofSeconds(1)) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
            throw setting.wrong("must be from 1s to 1h");
        }
        return time;
    }

    @Override
    public Optional<RebuildSteps> rebuildSteps(String node) {
        return Optional.ofNullable(byService.get(places.on(node).name()));
    }

    @Override
    public void wipe(Node node, Cluster cluster, Map<String, String> variables) {
        Guests.of(cluster).replacer().rebuild(node, guests.apply(node), variables);
    }

    @Override
    public Storage storage(Node node, Cluster cluster) {
        EngineContainer container =
                Guests.of(cluster).replacer().container(node).orElseThrow();
        EngineContainer.WritableVolumes volumes = container.writableVolumes();
        return new Storage(container.id(), volumes.own(), volumes.sharedAt());
    }
}
