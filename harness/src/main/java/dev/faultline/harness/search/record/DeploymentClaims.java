package dev.faultline.harness.search.record;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.support.JsonMappers;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What has become of the claims of a deployment. A search stores them in its record, and a run under load in its verdict. */
public final class DeploymentClaims {
    private static final String DETAIL = "claims";
    private static final ObjectMapper MAPPER = JsonMappers.forStoredFiles().build();

    private DeploymentClaims() {}

    /** Empty if the run has not upgraded a stack, or the versions did not differ. */
    public static List<ClaimResult> read(RunFolder run) {
        if (SearchRecord.read(run).map(SearchRecord::seen).orElse(null) instanceof DeploymentSeen seen) {
            return seen.claims();
        }
        return Json.find(run.verdict(), VerdictRecord.class).stream()
                .flatMap(verdict -> verdict.findings().stream())
                .filter(found -> found.checker().equals(DeploymentWording.DEPLOY))
                .map(found -> found.details().get(DETAIL))
                .filter(Objects::nonNull)
                .findFirst()
                .map(stored -> MAPPER.convertValue(stored, new TypeReference<List<ClaimResult>>() {}))
                .orElse(List.of());
    }

    /** The details of the finding {@link DeploymentWording#DEPLOY} that store these claims. */
    public static Map<String, Object> asDetails(List<ClaimResult> claims) {
        return Map.of(DETAIL, MAPPER.convertValue(claims, List.class));
    }
}
