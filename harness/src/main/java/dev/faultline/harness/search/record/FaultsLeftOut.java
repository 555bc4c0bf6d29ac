package dev.faultline.harness.search.record;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requested faults that a run did not inject. Slow restarts can use up the time that was planned for them. */
public final class FaultsLeftOut {
    private FaultsLeftOut() {}

    /** The warning for a VALID run, if it needs one. */
    public static Optional<String> warning(RunFolder folder, VerdictRecord verdict) {
        return Files.exists(folder.faults()) && Files.exists(folder.test())
                ? warning(
                        folder,
                        Json.read(folder.test(), TestRecord.class),
                        Json.read(folder.faults(), FaultsRecord.class),
                        verdict)
                : Optional.empty();
    }

    /** @param faults all faults of the run */
    public static Optional<String> warning(
            RunFolder folder, TestRecord test, FaultsRecord faults, VerdictRecord verdict) {
        if (SearchRecord.read(folder, DeploymentSeen.class).isPresent()) {
            return Optional.empty(); // All its trials are one fault, and its verdict lists those that were left out.
        }
        List<String> kinds = new ArrayList<>(test.faults());
        kinds.removeAll(faults.faults().stream().map(FaultsRecord.Window::kind).toList());
        if (kinds.contains("disk")
                && SearchRecord.read(folder, CatchUpsSeen.class)
                        .filter(run -> run.catchUps().lags().isEmpty())
                        .isPresent()) {
            kinds.remove("disk"); // A named catch-up needs the disks only to see their calls.
        }
        List<String> missing = new ArrayList<>(kinds);
        faults.variantsLeftOut().stream()
                .filter(variant -> !kinds.contains(variant.split("[:@]", 2)[0]))
                .forEach(missing::add);
        return missing.isEmpty() || verdict.kind() != VerdictKind.VALID
                ? Optional.empty()
                : Optional.of("the verdict says nothing about these faults, which were requested but not injected: "
                        + String.join(", ", missing) + "; raise --time-limit");
    }
}
