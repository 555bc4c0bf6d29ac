package dev.faultline.harness.image;

import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.Origin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * The settings of a system made of images.
 *
 * @param processOne whether the image must run as process 1
 * @param images builds the images that come from the user's sources
 * @param startsWithin the user's limit for the first start; empty to derive it
 * @param restartsWithin the user's limit for a start after a fault; empty to derive it
 * @param slowAfter the user's limit for an operation to count as up
 * @param waitTimeout the start-up timeout of Testcontainers' wait strategy; zero without one
 */
record ImageSettings(
        String name,
        NodeLayout layout,
        boolean processOne,
        NodeRange nodes,
        List<Option> options,
        Optional<Once> once,
        Supplier<List<String>> images,
        Optional<Before> before,
        Optional<Origin> origin,
        Optional<Duration> startsWithin,
        Optional<Duration> restartsWithin,
        Optional<Duration> slowAfter,
        OptionalDouble rate,
        Optional<Duration> opTimeout,
        Optional<Duration> recoveryTime,
        Duration waitTimeout,
        List<Action> actions,
        Optional<BackupCommands> backup,
        Optional<ProviderSource> provider) {}
