package dev.faultline.harness.store.internal;

import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.internal.OwnLoadRecord.Sample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code container-traffic.json}: the data packets that reached the ports of a test's containers, over time. */
public record ContainerTraffic(List<Sample> samples) {
    public ContainerTraffic {
        samples = List.copyOf(samples);
    }

    private static Path in(RunFolder folder) {
        return folder.path().resolve("container-traffic.json");
    }

    /** Empty for a run that did not use a test's containers. */
    public static Optional<ContainerTraffic> read(RunFolder folder) {
        return Optional.of(in(folder)).filter(Files::exists).map(file -> Json.read(file, ContainerTraffic.class));
    }

    public void write(RunFolder folder) {
        Json.write(in(folder), this);
    }
}
