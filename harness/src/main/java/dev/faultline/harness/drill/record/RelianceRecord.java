package dev.faultline.harness.drill.record;

import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code reliance.json}: how the cluster served when it depended on its rebuilt members, after the final failover.
 *
 * @param members empty if the final failover has not passed
 */
public record RelianceRecord(List<Member> members) {
    public RelianceRecord {
        members = List.copyOf(members);
    }

    /**
     * One rebuilt member.
     *
     * @param wasSource whether the cluster served after this member had been the only one with the latest writes
     * @param failed the step in which the cluster did not serve its data; null if there was none
     * @param unfinished why the steps did not all take place; null if they did, or if one has failed
     */
    public record Member(
            String node,
            boolean wasSource,
            @Nullable Turn failed,
            @Nullable String unfinished) {}

    public static Optional<RelianceRecord> read(RunFolder run) {
        return Optional.of(in(run)).filter(Files::exists).map(file -> Json.read(file, RelianceRecord.class));
    }

    public void write(RunFolder run) {
        Json.write(in(run), this);
    }

    private static Path in(RunFolder run) {
        return run.path().resolve("reliance.json");
    }
}
