package dev.faultline.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The faults that a system supports but this machine's kernel or CPU does not.
 *
 * @param reasons the reason and remedy, by kind or by {@code kind/shape} such as {@code connection/reset}
 */
public record Lacking(Map<String, String> reasons) {
    /** All faults are available. */
    public static final Lacking NOTHING = new Lacking(Map.of());

    public Lacking {
        reasons = Map.copyOf(reasons);
    }

    /** Why no fault of this kind is available; empty if some are. */
    public Optional<String> of(FaultKind kind) {
        List<String> shapes = kind.shapes().stream().flatMap(List::stream).toList();
        return Optional.ofNullable(reasons.get(kind.name()))
                .or(() ->
                        shapes.stream().allMatch(shape -> of(kind.name(), shape).isPresent())
                                ? of(kind.name(), shapes.get(0))
                                : Optional.empty());
    }

    /** Why faults of this kind and shape are not available; empty if they are. */
    public Optional<String> of(String kind, String shape) {
        return Optional.ofNullable(reasons.get(kind)).or(() -> Optional.ofNullable(reasons.get(kind + "/" + shape)));
    }

    /** The kind, restricted to its available shapes. */
    public FaultKind without(FaultKind kind) {
        List<List<String>> left = new ArrayList<>();
        for (List<String> deck : kind.shapes()) {
            List<String> had = deck.stream()
                    .filter(shape -> of(kind.name(), shape).isEmpty())
                    .toList();
            if (!had.isEmpty()) {
                left.add(had);
            }
        }
        return left.equals(kind.shapes()) ? kind : new CustomizedKind(kind, left, kind.hold());
    }

    /** What a mix of these kinds omits, one line for each reason. */
    public List<String> leftOut(List<String> kinds) {
        Map<String, List<String>> faults = new TreeMap<>();
        new TreeMap<>(reasons).forEach((fault, reason) -> {
            if (kinds.contains(fault.split("/")[0])) {
                faults.computeIfAbsent(reason, any -> new ArrayList<>()).add(fault.replace('/', ' '));
            }
        });
        return faults.entrySet().stream()
                .map(entry -> "without " + String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }
}
