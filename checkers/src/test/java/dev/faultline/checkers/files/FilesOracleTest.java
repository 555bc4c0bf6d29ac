package dev.faultline.checkers.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.Scale;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Valid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The checker against trying, for each answer, every set of effects that it may have seen. */
class FilesOracleTest {
    private static final int HISTORIES = Scale.of(3_000);

    private enum Does {
        LINK,
        UNLINK,
        WRITE
    }

    private record Effect(Does does, String path, Operation of) {}

    @Test
    void a_correct_file_system_is_valid_however_its_calls_overlap() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            assertThat(FilesChecker.closeToOpen().check(SimulatedDirectory.history(seed, false)))
                    .as("seed " + seed)
                    .isInstanceOf(Valid.class);
        }
    }

    @Test
    void a_faulty_one_is_judged_as_by_brute_force() {
        int valid = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = SimulatedDirectory.history(seed, true);
            boolean holds = holds(history.operations());
            valid += holds ? 1 : 0;
            assertThat(FilesChecker.closeToOpen().check(history))
                    .as("seed %d: %s", seed, history.operations())
                    .isInstanceOf(holds ? Valid.class : Invalid.class);
        }
        assertThat(valid).isBetween(HISTORIES / 4, HISTORIES * 3 / 4);
    }

    private static boolean holds(List<Operation> all) {
        List<Effect> effects = all.stream()
                .filter(call -> call.outcome() != Outcome.FAIL)
                .flatMap(FilesOracleTest::effects)
                .toList();
        List<String> wins = effects.stream()
                .filter(effect -> effect.of.isOk() && effect.does != Does.WRITE)
                .map(effect -> effect.does + effect.path)
                .toList();
        return Set.copyOf(wins).size() == wins.size()
                && agreeOnOrder(all)
                && all.stream()
                        .filter(call -> call.outcome() != Outcome.INFO)
                        .allMatch(call -> explained(call, effects));
    }

    private static Stream<Effect> effects(Operation call) {
        String path = DirectoryHistory.path(call);
        return switch (call.function()) {
            case "create" -> Stream.of(new Effect(Does.LINK, path, call));
            case "append" -> Stream.of(new Effect(Does.WRITE, path, call));
            case "delete" -> Stream.of(new Effect(Does.UNLINK, path, call));
            case "rename" ->
                Stream.of(
                        new Effect(Does.UNLINK, path, call),
                        new Effect(Does.LINK, "" + call.pair().second(), call));
            default -> Stream.of();
        };
    }

    /** Names are looked up, and each file is read, at a moment of its own. */
    private static boolean explained(Operation call, List<Effect> effects) {
        return anyView(call, seen -> named(call, seen), effects, List.of())
                && contents(call).entrySet().stream()
                        .allMatch(file -> anyView(
                                call, seen -> written(file.getKey(), file.getValue(), seen), effects, List.of()));
    }

    private static boolean anyView(
            Operation call, Predicate<List<Effect>> fits, List<Effect> undecided, List<Effect> seen) {
        if (undecided.isEmpty()) {
            return fits.test(seen);
        }
        Effect next = undecided.get(0);
        List<Effect> rest = undecided.subList(1, undecided.size());
        return (next.of.completedRank() > call.invokedRank() && anyView(call, fits, rest, seen))
                || (next.of.invokedRank() < call.completedRank()
                        && anyView(
                                call,
                                fits,
                                rest,
                                Stream.concat(seen.stream(), Stream.of(next)).toList()));
    }

    private static boolean named(Operation call, List<Effect> seen) {
        Set<String> names = new HashSet<>();
        seen.stream().filter(effect -> effect.does == Does.LINK).forEach(effect -> names.add(effect.path.substring(2)));
        seen.stream()
                .filter(effect -> effect.does == Does.UNLINK)
                .forEach(effect -> names.remove(effect.path.substring(2)));
        boolean there = names.contains(DirectoryHistory.path(call).replace("d/", ""));
        Map<String, List<?>> contents = contents(call);
        return switch (call.function()) {
            case "create" -> there != call.isOk();
            case "append", "rename", "delete" -> there == call.isOk();
            case "read" -> there != contents.isEmpty();
            case "list" -> names.equals(Set.copyOf(second(call)));
            default ->
                names.equals(contents.keySet())
                        && names.stream().map(name -> name.charAt(0)).distinct().count() == names.size()
                        && seen.stream()
                                .allMatch(effect -> names.stream().anyMatch(name -> concerns(effect, name))
                                        || isDeleted(effect.path.substring(2), seen));
        };
    }

    /** A delete cannot have removed a name that an acknowledged call removed. */
    private static boolean isDeleted(String name, List<Effect> seen) {
        return seen.stream()
                .filter(effect -> effect.of.function().equals("delete") && concerns(effect, name))
                .anyMatch(delete -> delete.of.isOk()
                        || seen.stream()
                                .noneMatch(other -> other.does == Does.UNLINK
                                        && other.path.equals(delete.path)
                                        && other.of.isOk()));
    }

    private static boolean concerns(Effect effect, String name) {
        return effect.path.charAt(2) == name.charAt(0);
    }

    /** Performs the appends in the order of the records. */
    private static boolean written(String name, List<?> records, List<Effect> seen) {
        List<Operation> left = new ArrayList<>(seen.stream()
                .filter(effect -> effect.does == Does.WRITE && concerns(effect, name))
                .map(Effect::of)
                .toList());
        for (Object record : records) {
            int firstEnd =
                    left.stream().mapToInt(Operation::completedRank).min().orElse(0);
            if (!left.removeIf(append -> record.equals(append.pair().second()) && append.invokedRank() < firstEnd)) {
                return false;
            }
        }
        return left.isEmpty();
    }

    private static boolean agreeOnOrder(List<Operation> all) {
        List<?> acknowledged = all.stream()
                .filter(call -> call.isOk() && call.function().equals("append"))
                .map(call -> call.pair().second())
                .toList();
        List<List<?>> read = new ArrayList<>();
        all.forEach(call -> contents(call).values().forEach(records -> read.add(common(records, acknowledged))));
        return read.stream()
                .allMatch(one ->
                        read.stream().allMatch(other -> common(one, other).equals(common(other, one))));
    }

    private static List<?> common(List<?> ordered, List<?> other) {
        return ordered.stream().filter(other::contains).toList();
    }

    private static Map<String, List<?>> contents(Operation call) {
        Map<String, List<?>> contents = new HashMap<>();
        if (call.function().equals("inspect")) {
            second(call).stream()
                    .map(file -> (List<?>) file)
                    .forEach(file -> contents.put((String) file.get(0), (List<?>) file.get(1)));
        } else if (call.function().equals("read") && call.pair().second() instanceof List<?> records) {
            contents.put(DirectoryHistory.path(call).substring(2), records);
        }
        return contents;
    }

    private static List<?> second(Operation call) {
        return (List<?>) Objects.requireNonNull(call.pair().second());
    }
}
