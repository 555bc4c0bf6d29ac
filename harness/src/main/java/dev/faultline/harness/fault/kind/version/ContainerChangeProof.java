package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.system.version.ContainerProof;
import dev.faultline.harness.system.version.DeployedContainer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the image and the settings of each replaced container before, during and after an upgrade. */
final class ContainerChangeProof {
    static final String METHOD = "the image and the settings of each container before, during and after the fault";

    private static final String ABSENT = "no container";
    private static final int DIGEST_CHARS = 12;

    private final List<DeployedContainer> containers;
    private final Set<String> mismatches = new LinkedHashSet<>();
    private final Map<String, String> before;
    private Map<String, String> during = Map.of();
    private Map<String, String> after = Map.of();

    ContainerChangeProof(List<DeployedContainer> containers) {
        this.containers = containers;
        this.before = inspect();
    }

    private Map<String, String> inspect() {
        Map<String, String> seen = new LinkedHashMap<>();
        containers.forEach(container -> seen.put(
                container.name(),
                container.proof().map(proof -> describe(container, proof)).orElse(ABSENT)));
        return seen;
    }

    private String describe(DeployedContainer container, ContainerProof proof) {
        proof.mismatch().ifPresent(mismatch -> mismatches.add(container.name() + ": " + mismatch));
        String digest = proof.imageId().replace("sha256:", "");
        return "image " + digest.substring(0, Math.min(digest.length(), DIGEST_CHARS)) + " with settings "
                + proof.settingsDigest();
    }

    void measureUpgraded() {
        during = inspect();
    }

    void measureHealed() {
        after = inspect();
    }

    /** Two names may stand for the same image, and then a replacement upgrades nothing. */
    boolean isProved() {
        return mismatches.isEmpty()
                && !during.isEmpty()
                && !during.equals(before)
                && (after.equals(during) || after.equals(before));
    }

    String summary() {
        if (!mismatches.isEmpty()) {
            return String.join("; ", mismatches);
        }
        if (during.isEmpty()) {
            return "the upgrade was not completed";
        }
        if (during.equals(before)) {
            return "the stack is unchanged: the new containers have the same images and settings as the old ones";
        }
        Map<String, List<String>> byChange = new LinkedHashMap<>();
        before.forEach((name, old) -> byChange.computeIfAbsent(change(name, old), any -> new ArrayList<>())
                .add(name));
        return byChange.entrySet().stream()
                .map(change -> String.join(" ", change.getValue()) + " had " + change.getKey())
                .collect(Collectors.joining("; "));
    }

    private String change(String name, String old) {
        String upgraded = during.get(name);
        String healed = after.get(name);
        if (old.equals(upgraded)) {
            return old + " throughout";
        }
        String end = Objects.equals(healed, upgraded)
                ? ""
                : old.equals(healed) ? ", then the former again" : ", then " + healed;
        return old + ", then " + upgraded + end;
    }

    Map<String, Object> measurements() {
        return Map.of("before", before, "during", during, "after", after);
    }
}
