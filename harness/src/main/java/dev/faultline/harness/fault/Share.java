package dev.faultline.harness.fault;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The share of a kind of fault in a mix.
 *
 * @param weight how often it is chosen for each time that a kind of weight 1 is chosen
 * @param most the maximum number of such faults in a plan
 * @param during the kinds of the faults that start, in this order, during each fault of {@code kind}
 */
public record Share(FaultKind kind, int weight, int most, List<FaultKind> during) {
    public static final int WEIGHT_MAX = 100;

    public Share {
        during = List.copyOf(during);
        if (weight < 1 || weight > WEIGHT_MAX) {
            throw new IllegalArgumentException("weight must be 1 to " + WEIGHT_MAX + ", not " + weight);
        }
        if (most < 1) {
            throw new IllegalArgumentException("most must be 1 or more, not " + most);
        }
    }

    /** The share of a single kind. */
    public Share(FaultKind kind, int weight, int most) {
        this(kind, weight, most, List.of());
    }

    /**
     * The share of overlapping faults, one of each kind. Shapes that cannot overlap are left out.
     *
     * @throws IllegalArgumentException if a kind has no other shapes
     */
    public static Share overlapping(List<FaultKind> kinds, int weight, int max) {
        List<FaultKind> parts = kinds.stream().map(Share::overlappingShapes).toList();
        return new Share(parts.get(0), weight, max, parts.subList(1, parts.size()));
    }

    private static FaultKind overlappingShapes(FaultKind kind) {
        List<List<String>> shapes = kind.shapes().stream()
                .map(group -> group.stream()
                        .filter(shape -> Overlaps.possible(kind, shape))
                        .toList())
                .filter(group -> !group.isEmpty())
                .toList();
        if (shapes.isEmpty()) {
            throw new IllegalArgumentException(
                    "this " + kind.noun() + " needs " + Claim.CLUSTER.resource() + " and overlaps no other fault");
        }
        return new CustomizedKind(kind, shapes, kind.hold());
    }

    /** {@code kind}, followed by {@code during}. */
    public List<FaultKind> kinds() {
        return Stream.concat(Stream.of(kind), during.stream()).toList();
    }

    /** The same share with faults that last for another duration. */
    public Share holding(Duration time) {
        return new Share(
                kind.holding(time),
                weight,
                most,
                during.stream().map(other -> other.holding(time)).toList());
    }

    /** A share with weight 1 and no limit. */
    public static Share of(FaultKind kind) {
        return new Share(kind, 1, Integer.MAX_VALUE);
    }
}
