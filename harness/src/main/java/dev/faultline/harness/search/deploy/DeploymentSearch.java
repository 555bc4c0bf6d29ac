package dev.faultline.harness.search.deploy;

import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.Search;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.SearchRecord.Ending;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.secret.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A search of a deployment. It replaces containers and may restore their data, so no baseline could be compared with a closing load. */
abstract class DeploymentSearch implements Search {
    final DeploymentParts parts;

    private volatile @Nullable String unfinished = "the run was stopped";

    DeploymentSearch(DeploymentParts parts) {
        this.parts = parts;
    }

    /** Deploys the new version, as often as the search needs. */
    abstract void deploy();

    abstract DeploymentSeen seen();

    abstract List<Trial> trials();

    @Override
    public final OnDemandOperations operations() {
        return parts.operations();
    }

    @Override
    public final void sendBaseline(Baseline baseline) {}

    @Override
    public final void tryTrials() {
        parts.fault().during(this::deploy);
    }

    @Override
    public final void sendClosingLoad(ClosingSample closing) {}

    @Override
    public final void ended(Optional<SearchEnded> early) {
        unfinished =
                early.map(end -> Secrets.mask(String.valueOf(end.getMessage()))).orElse(null);
    }

    final SearchRecord record() {
        DeploymentSeen seen = seen();
        Ending ending = !seen.failures().isEmpty() ? Ending.LOSS : unfinished == null ? Ending.COMPLETE : Ending.LIMIT;
        return new SearchRecord(seen, trials(), List.of(), ending, unfinished, List.of(), List.of(), Map.of());
    }
}
