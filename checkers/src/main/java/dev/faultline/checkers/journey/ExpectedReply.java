package dev.faultline.checkers.journey;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the replies of several replays agree on, at one position.
 *
 * @param unstable the fields in which they differ
 */
public record ExpectedReply(Map<String, String> fields, Set<String> unstable) {
    /** The value of a field that a reply lacks. */
    public static final String ABSENT = "absent";

    /** The status tells most, then the journey's own names and the sizes of lists. Short names are near the top of a document. */
    static final Comparator<String> CLEAREST_FIRST = Comparator.<String, Boolean>comparing(
                    field -> !field.equals(JourneyReply.STATUS))
            .thenComparing(field -> !field.equals(JourneyReply.LOCATION))
            .thenComparing(field -> !field.startsWith(JourneyReply.MENTIONS) && !field.endsWith(".length"))
            .thenComparing(String::length)
            .thenComparing(Comparator.naturalOrder());

    /** A field whose value is not the expected one. */
    public record Difference(String field, String expected, String actual) {
        /** Whether a count has grown, as it does when work is repeated. */
        boolean isGrowth() {
            return !field.equals(JourneyReply.STATUS)
                    && actual.matches("\\d{1,18}")
                    && (expected.equals(ABSENT)
                            || (expected.matches("\\d{1,18}") && Long.parseLong(actual) > Long.parseLong(expected)));
        }

        /** Whether the reply may have fewer rows. A field with the lengths of several lists cannot be ordered. */
        boolean isLoss() {
            boolean isCount = !field.startsWith("$") || field.endsWith(".length");
            return !actual.equals(expected) && (actual.equals(ABSENT) || (isCount && !isGrowth()));
        }

        boolean concernsOwnData() {
            return field.startsWith(JourneyReply.MENTIONS) || expected.contains(JourneyReply.FRESH);
        }

        public boolean isInBody() {
            return !List.of(JourneyReply.STATUS, JourneyReply.LOCATION, JourneyReply.LOCATION_START)
                    .contains(field);
        }
    }

    /** Empty without any reply. */
    public static Optional<ExpectedReply> agreedBy(List<JourneyReply> replies) {
        List<Map<String, String>> samples =
                replies.stream().map(JourneyReply::compared).toList();
        Map<String, String> agreed = new HashMap<>();
        samples.forEach(agreed::putAll);
        Set<String> unstable = agreed.keySet().stream()
                .filter(field -> samples.stream().anyMatch(one -> !Objects.equals(one.get(field), agreed.get(field))))
                .collect(Collectors.toSet());
        agreed.keySet().removeAll(unstable);
        return samples.isEmpty() ? Optional.empty() : Optional.of(new ExpectedReply(agreed, unstable));
    }

    /** This reply of a variant of the journey, with only the fields that healthy replays show to be stable. */
    ExpectedReply limitedTo(ExpectedReply healthy) {
        Set<String> ignored = new HashSet<>(unstable);
        ignored.addAll(healthy.unstable);
        Map<String, String> kept = new HashMap<>(fields);
        kept.keySet().removeIf(field -> !healthy.fields.containsKey(field) && !field.startsWith(JourneyReply.MENTIONS));
        healthy.fields.keySet().forEach(field -> kept.putIfAbsent(field, ABSENT));
        kept.keySet().removeAll(ignored);
        return new ExpectedReply(kept, ignored);
    }

    /** The same, but these fields may have any value. */
    public ExpectedReply ignoring(Collection<String> ignored) {
        Map<String, String> kept = new HashMap<>(fields);
        ignored.forEach(kept::remove);
        return new ExpectedReply(
                kept, Stream.concat(unstable.stream(), ignored.stream()).collect(Collectors.toSet()));
    }

    boolean matches(JourneyReply reply) {
        return differences(reply).isEmpty();
    }

    /** The clearest first. A field that no healthy reply had counts only if it is a name of the journey's own. */
    public List<Difference> differences(JourneyReply reply) {
        Map<String, String> actual = reply.compared();
        Stream<String> unforeseen = actual.keySet().stream()
                .filter(field -> field.startsWith(JourneyReply.MENTIONS) || field.equals(JourneyReply.UNTIL))
                .filter(field -> !fields.containsKey(field) && !unstable.contains(field));
        return Stream.concat(fields.keySet().stream(), unforeseen)
                .map(field ->
                        new Difference(field, fields.getOrDefault(field, ABSENT), actual.getOrDefault(field, ABSENT)))
                .filter(one -> !one.expected.equals(one.actual))
                .sorted(Comparator.comparing(Difference::field, CLEAREST_FIRST))
                .toList();
    }

    /** What the signatures of the replies have in common. */
    public ReplySignature signature() {
        String status = fields.get(JourneyReply.STATUS);
        if (status == null) {
            return ReplySignature.UNKNOWN;
        }
        boolean goesOn = unstable.contains(JourneyReply.LOCATION);
        return new ReplySignature(
                Integer.parseInt(status),
                fields.getOrDefault(goesOn ? JourneyReply.LOCATION_START : JourneyReply.LOCATION, ""),
                goesOn,
                fields.containsKey(JourneyReply.ERRORS));
    }
}
