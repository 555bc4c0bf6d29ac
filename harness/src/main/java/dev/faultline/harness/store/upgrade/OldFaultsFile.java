package dev.faultline.harness.store.upgrade;

import static dev.faultline.harness.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultTraits;
import dev.faultline.harness.store.FaultsRecord.Crash;
import dev.faultline.harness.store.ProcessEffect;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completes a {@code faults.json} that lacks the traits of its faults, or its crashes.  A new kind of fault does not belong here. */
public final class OldFaultsFile {
    private static final Pattern FAULT = Pattern.compile("\\b(F\\d{1,9})\\b");
    private static final Pattern CRASH =
            Pattern.compile(" on (\\S+) (?:.*, and no fault had |was not running after its restart )");

    /** The faults that had an effect up to release 0.5, as {@code KIND:SHAPE}. */
    private static final Map<FaultEffect, String> FAULTS_BY_EFFECT = Map.of(
            FaultEffect.KILLS, "node-failure:.*|disk:(?!.*(slow|eio|full|delay)$).*",
            FaultEffect.DAMAGES_DATA, "disk:(flip|truncate|lie)",
            FaultEffect.TEARS_WRITES, "disk:(trap-)?(torn|reorder)",
            FaultEffect.FAILS_IO, "disk:(trap-)?(eio|full)",
            FaultEffect.AT_FILE_CALL, ".*:trap-.*",
            FaultEffect.HITS_CLIENTS, ".*client");

    /** The effects for which the name of the kind stood, up to release 0.8. */
    private static final Map<String, FaultEffect> EFFECTS_BY_KIND = Map.of(
            "disk", FaultEffect.ACTS_ON_DISK,
            "clock", FaultEffect.SHIFTS_CLOCK,
            "upgrade", FaultEffect.LEAVES_CHANGES,
            "scale", FaultEffect.CHANGES_REPLICAS,
            "pod-scale", FaultEffect.CHANGES_REPLICAS);

    private OldFaultsFile() {}

    static void complete(ObjectNode file) {
        for (ObjectNode fault : OldFiles.objects(file, "faults")) {
            String kind = fault.path("kind").asText();
            String shape = fault.path("shape").asText();
            if (!fault.hasNonNull("traits")) {
                fault.set("traits", JSON.valueToTree(traits(kind, shape)));
            } else if (fault.get("traits") instanceof ObjectNode traits) {
                completeEffects(traits, kind, shape);
            }
        }
        List<Crash> crashes = crashes(OldFiles.texts(file, "incidents"));
        if (!file.hasNonNull("crashes") && !crashes.isEmpty()) {
            file.set("crashes", JSON.valueToTree(crashes));
        }
    }

    /** The incidents that are crashes, by their wording. */
    public static List<Crash> crashes(List<String> incidents) {
        return incidents.stream()
                .flatMap(text -> OldFiles.first(CRASH, text)
                        .map(node -> new Crash(node, OldFiles.first(FAULT, text).orElse(null), text))
                        .stream())
                .toList();
    }

    private static void completeEffects(ObjectNode traits, String kind, String shape) {
        FaultEffect ofKind = EFFECTS_BY_KIND.get(kind);
        if (!traits.hasNonNull("effects")) {
            traits.set("effects", JSON.valueToTree(effects(kind, shape)));
        } else if (ofKind != null
                && traits.get("effects") instanceof ArrayNode stored
                && !OldFiles.texts(traits, "effects").contains(ofKind.name())) {
            stored.add(ofKind.name());
        }
    }

    /** The effects of a fault that was stored without any. */
    private static List<FaultEffect> effects(String kind, String shape) {
        return Stream.of(FaultEffect.values())
                .filter(effect -> effect == EFFECTS_BY_KIND.get(kind)
                        || (kind + ":" + shape).matches(FAULTS_BY_EFFECT.getOrDefault(effect, "")))
                .toList();
    }

    /** The traits of a fault stored by release 0.2 or earlier, which stored none. */
    public static FaultTraits traits(String kind, String shape) {
        String noun = switch (kind) {
            case "slow" -> "slow link";
            case "membership" -> "membership change";
            case "connection" -> "broken connection";
            case "disk" -> "disk fault";
            case "pressure" -> "resource shortage";
            case "loss" -> "packet loss fault";
            case "clock" -> "clock skew";
            default -> kind;
        };
        ProcessEffect effect = switch (kind) {
            case "kill", "partition+kill" -> ProcessEffect.KILLED;
            case "pause" -> ProcessEffect.PAUSED;
            case "restart" -> ProcessEffect.RESTARTED;
            case "membership" -> ProcessEffect.REMOVED;
            case "disk", "upgrade" -> ProcessEffect.MAY_END;
            default -> ProcessEffect.NONE;
        };
        return new FaultTraits(
                noun,
                noun + "s",
                effect,
                List.of("partition", "partition+kill").contains(kind),
                List.of("disk", "membership", "restart", "upgrade").contains(kind),
                logLines(kind, shape),
                effects(kind, shape));
    }

    private static List<String> logLines(String kind, String shape) {
        if (kind.equals("membership")) {
            return List.of("failed to find local ID");
        }
        if (!kind.equals("disk")) {
            return List.of();
        }
        String full = "(?i)no space left on device";
        String failing = "(?i)input/output error|transport endpoint is not connected";
        String damaged = "(?i)(crc|checksum)[ a-z]*mismatch|corrupt|unexpected EOF|file size too small|invalid database"
                + "|fatal error: fault|unexpected fault address"
                + "|\\bproto: |max entry size limit exceeded|cannot be repaired";
        return List.of("flip", "truncate", "lie").contains(shape)
                ? List.of(full, failing, damaged)
                : List.of(full, failing);
    }
}
