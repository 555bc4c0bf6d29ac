package dev.faultline.checkers.files;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The operations on one directory. The changes that may have taken effect are indexed by path and by file. */
final class DirectoryHistory {
    private final String name;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, List<Operation>> giving = new TreeMap<>();
    private final Map<String, List<Operation>> taking = new HashMap<>();
    private final Map<String, String> firstPaths = new HashMap<>();
    private final Map<String, List<Operation>> changes = new TreeMap<>();
    private final Map<String, FileAppends> appends = new HashMap<>();
    private int lastInspectionRank = -1;

    private DirectoryHistory(String name) {
        this.name = name;
    }

    /**
     * Splits a history by directory.
     *
     * @throws MalformedOperation if an operation does not have the form that {@link FilesChecker} describes
     */
    static List<DirectoryHistory> allOf(History history) {
        Map<String, DirectoryHistory> all = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            all.computeIfAbsent(directoryOf(path(operation)), DirectoryHistory::new)
                    .operations
                    .add(operation);
        }
        all.values().forEach(DirectoryHistory::classify);
        return List.copyOf(all.values());
    }

    /** The path of the file or directory that the operation accesses. */
    static String path(Operation operation) {
        Object path =
                operation.function().equals("create") || operation.function().equals("delete")
                        ? operation.value()
                        : operation.pair().first();
        if (path instanceof String text) {
            return text;
        }
        throw new MalformedOperation(operation + ": expected a path, as a string");
    }

    private static String directoryOf(String path) {
        return path.split("/", 2)[0];
    }

    private void classify() {
        List<Operation> possible = operations.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
        possible.stream()
                .filter(operation -> operation.function().equals("rename"))
                .forEach(this::rename);
        for (Operation operation : possible) {
            switch (operation.function()) {
                case "create" -> create(operation);
                case "append" -> append(operation);
                case "delete" -> delete(operation);
                case "inspect" -> lastInspectionRank = operation.isOk() ? operation.invokedRank() : lastInspectionRank;
                case "rename", "read", "list" -> {}
                default ->
                    throw new MalformedOperation(
                            operation + ": expected one of append, create, delete, inspect, list, read, rename");
            }
        }
        changes.values().forEach(ofFile -> ofFile.sort(Comparator.comparingInt(Operation::invokedRank)));
    }

    private void rename(Operation rename) {
        String from = path(rename);
        add(taking, from, rename);
        if (!(rename.pair().second() instanceof String to)
                || !directoryOf(to).equals(name)
                || giving.containsKey(to)
                || taking.containsKey(to)) {
            throw new MalformedOperation(rename + ": expected a path in " + name + " that was never used");
        }
        add(giving, to, rename);
        firstPaths.put(to, file(from));
        add(changes, file(from), rename);
    }

    private void create(Operation create) {
        String path = path(create);
        if (firstPaths.containsKey(path) || (taking.containsKey(path) && giving.containsKey(path))) {
            throw new MalformedOperation(create + ": expected a path that no renamed file and no deleted file has had");
        }
        add(giving, path, create);
        add(changes, path, create);
    }

    private void delete(Operation delete) {
        add(taking, path(delete), delete);
        add(changes, file(path(delete)), delete);
    }

    private void append(Operation append) {
        appends.computeIfAbsent(file(path(append)), any -> new FileAppends()).add(append);
        add(changes, file(path(append)), append);
    }

    private static void add(Map<String, List<Operation>> to, String key, Operation operation) {
        to.computeIfAbsent(key, any -> new ArrayList<>()).add(operation);
    }

    String name() {
        return name;
    }

    List<Operation> operations() {
        return operations;
    }

    /** Every path that a file may have had. */
    Set<String> paths() {
        return giving.keySet();
    }

    /** The creates of that path, or the rename to it. */
    List<Operation> giving(String path) {
        return giving.getOrDefault(path, List.of());
    }

    /** The renames from that path, and its deletes. */
    List<Operation> taking(String path) {
        return taking.getOrDefault(path, List.of());
    }

    /** The file at a path, identified by the path with which it was created. */
    String file(String path) {
        return firstPaths.getOrDefault(path, path);
    }

    Set<String> files() {
        return changes.keySet();
    }

    /** The changes to the file at this path, under any of its names. */
    List<Operation> changes(String path) {
        return changes.getOrDefault(file(path), List.of());
    }

    /** Whether a delete of the file may have happened before the answer. It cannot if a rename took its path instead. */
    boolean mayBeDeleted(String file, Operation answer) {
        return changes(file).stream()
                .filter(change -> change.function().equals("delete") && change.invokedRank() < answer.completedRank())
                .anyMatch(
                        delete -> delete.isOk() || taking(path(delete)).stream().noneMatch(Operation::isOk));
    }

    /** The appends to the file at this path, under any of its names. */
    FileAppends appends(String path) {
        return appends.getOrDefault(file(path), new FileAppends());
    }

    Stream<Operation> acknowledged() {
        return changes.values().stream().flatMap(List::stream).filter(Operation::isOk);
    }

    /**
     * Why the directory's final state is unknown, if it is. Nodes that differ only in unacknowledged changes may still
     * converge.
     */
    Optional<String> whyUnknown() {
        Map<String, Operation> last = new TreeMap<>();
        operations.stream()
                .filter(operation -> operation.function().equals("inspect"))
                .forEach(inspection -> last.put(String.valueOf(inspection.node()), inspection));
        if (!acknowledged().allMatch(this::inspectedAfter)
                || !last.values().stream().allMatch(Operation::isOk)) {
            return Optional.of(name + ", which was not inspected on every node");
        }
        return last.values().stream().map(Operation::value).distinct().count() > 1
                ? Optional.of(name + ", on which nodes do not agree")
                : Optional.empty();
    }

    boolean inspectedAfter(Operation change) {
        return change.completedRank() < lastInspectionRank;
    }
}
