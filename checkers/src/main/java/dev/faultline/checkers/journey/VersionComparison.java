package dev.faultline.checkers.journey;

import dev.faultline.checkers.journey.ExpectedReply.Difference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a reply during a deployment differs from the healthy replies of both versions. Each field may match either version.
 *
 * @param wrong the fields that match neither, the clearest first
 * @param extra those that fail nothing: neither version's healthy reply has them, or the new version has only added them
 * @param unfilled new fields that are empty, although the new version has dropped a field of the same object, whose data may belong there
 */
public record VersionComparison(List<Difference> wrong, List<Difference> extra, List<Difference> unfilled) {
    /** What a row has in a column that a migration has added, and has not filled. */
    private static final Set<String> DEFAULTS = Set.of(ExpectedReply.ABSENT, "null", "\"\"", "0", "0.0", "false");

    public static VersionComparison of(ExpectedReply old, ExpectedReply next, JourneyReply reply) {
        Map<String, String> actual = reply.compared();
        Versions versions = new Versions(old, next, actual);
        List<Difference> wrong = new ArrayList<>();
        List<Difference> extra = new ArrayList<>();
        List<Difference> unfilled = new ArrayList<>();
        Stream.of(old.fields(), next.fields(), actual)
                .flatMap(fields -> fields.keySet().stream())
                .distinct()
                .filter(field ->
                        !old.unstable().contains(field) && !next.unstable().contains(field))
                .sorted(ExpectedReply.CLEAREST_FIRST)
                .forEach(field -> {
                    if (versions.isWrong(field)) {
                        wrong.add(versions.difference(field));
                    } else if (versions.isUnfilled(field)) {
                        unfilled.add(versions.difference(field));
                    } else if (!versions.matchesEither(field)) {
                        extra.add(versions.difference(field));
                    }
                });
        return new VersionComparison(wrong, extra, unfilled);
    }

    /** The fields that the old version's healthy reply has, and the new version's lacks or has with another value. */
    public static List<Difference> changes(ExpectedReply old, ExpectedReply next) {
        return old.fields().entrySet().stream()
                .filter(field -> !next.unstable().contains(field.getKey()))
                .map(field -> new Difference(field.getKey(), field.getValue(), valueIn(next.fields(), field.getKey())))
                .filter(one -> !one.expected().equals(one.actual()))
                .sorted(Comparator.comparing(Difference::field, ExpectedReply.CLEAREST_FIRST))
                .toList();
    }

    private static String valueIn(Map<String, String> fields, String field) {
        return fields.getOrDefault(field, ExpectedReply.ABSENT);
    }

    private record Versions(ExpectedReply old, ExpectedReply next, Map<String, String> actual) {
        Difference difference(String field) {
            String expected = old.fields().getOrDefault(field, valueIn(next.fields(), field));
            return new Difference(field, expected, valueIn(actual, field));
        }

        boolean matchesEither(String field) {
            String value = valueIn(actual, field);
            return value.equals(valueIn(old.fields(), field)) || value.equals(valueIn(next.fields(), field));
        }

        boolean isWrong(String field) {
            if (field.startsWith(JourneyReply.TEXT) && !actual.containsKey(field) && hasOtherNumbers(field)) {
                return true;
            } else if (old.fields().containsKey(field)) {
                return !matchesEither(field);
            } else if (next.fields().containsKey(field)) {
                return hasLostMovedData(field);
            }
            return field.startsWith(JourneyReply.MENTIONS)
                    || field.equals(JourneyReply.UNTIL)
                    || field.equals(JourneyReply.ERRORS);
        }

        /** A line that only one version has may be missing, but must not show other numbers. */
        private boolean hasOtherNumbers(String line) {
            return actual.keySet().stream()
                    .filter(other -> !isKnownTo(old, other) && !isKnownTo(next, other))
                    .anyMatch(other -> withoutNumbers(other).equals(withoutNumbers(line)));
        }

        private static String withoutNumbers(String line) {
            return line.replaceAll("\\d+([.,]\\d+)*", "#");
        }

        /**
         * Old rows may have any value in a field that was only added. But if the new version has dropped a field of the same object, the
         * data may have moved here.
         */
        private boolean hasLostMovedData(String field) {
            String expected = valueIn(next.fields(), field);
            String value = valueIn(actual, field);
            List<String> dropped = droppedBeside(field);
            boolean hasData = expected.contains(JourneyReply.FRESH) || dropped.contains(expected);
            return !dropped.isEmpty() && !expected.equals(value) && (hasData || !isDefault(value));
        }

        boolean isUnfilled(String field) {
            return !old.fields().containsKey(field)
                    && !isDefault(valueIn(next.fields(), field))
                    && isDefault(valueIn(actual, field))
                    && !droppedBeside(field).isEmpty();
        }

        /** The old version's values in the fields of the same object that neither the new version nor this reply has. */
        private List<String> droppedBeside(String field) {
            return old.fields().entrySet().stream()
                    .filter(other -> !isKnownTo(next, other.getKey()) && !actual.containsKey(other.getKey()))
                    .filter(other ->
                            field.startsWith("$") && parentOf(other.getKey()).equals(parentOf(field)))
                    .map(Map.Entry::getValue)
                    .filter(value -> !isDefault(value))
                    .toList();
        }

        private static boolean isKnownTo(ExpectedReply version, String field) {
            return version.fields().containsKey(field) || version.unstable().contains(field);
        }

        private static String parentOf(String field) {
            return field.substring(0, Math.max(0, field.lastIndexOf('.')));
        }

        private static boolean isDefault(String values) {
            return Stream.of(values.split(", ", -1)).allMatch(DEFAULTS::contains);
        }
    }
}
