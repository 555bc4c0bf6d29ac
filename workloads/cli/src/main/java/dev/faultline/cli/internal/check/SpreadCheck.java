package dev.faultline.cli.internal.check;

import dev.faultline.checkers.catalog.ModelCheck;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Origin;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.linear.Regularity;
import dev.faultline.checkers.model.Models;
import dev.faultline.checkers.txn.Isolation;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.store.TemporaryFolder;
import dev.faultline.machines.Machines;
import dev.faultline.machines.Packed;
import dev.faultline.split.Excerpt;
import dev.faultline.split.Indivisible;
import dev.faultline.split.SplitHistory;
import dev.faultline.split.Ties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks one history on many machines, each of which gets some of its keys or components. Invalid parts are checked
 * again locally to produce the usual explanation. If the parts cannot decide the verdict, the whole history is checked
 * locally.
 */
record SpreadCheck(Machines machines, CheckCommand command, FileCheck here) {
    /**
     * Which operations must stay together; empty if the history cannot be split. For example, causal consistency can
     * hold for each key but not for the whole. Sequential consistency is always checked per key.
     */
    static Optional<Ties> ties(CheckCommand command) {
        if (!command.spelling().isUsual()) {
            return Optional.empty(); // the splitter knows only Jepsen's field names
        }
        String model = String.valueOf(command.model);
        Set<String> ignored = Set.copyOf(Words.list(command.ignore));
        if (model.equals(ModelCheck.LIST_APPEND) || model.equals(ModelCheck.RW_REGISTER)) {
            return Ties.ofTransactions(Isolation.named(command.consistency).orElse(Isolation.SERIALIZABLE), ignored);
        }
        KeyBy keyBy = new KeyBy(command.keyBy);
        boolean local = Models.named(model).isPresent()
                && Set.of("linearizable", "sequential", Regularity.NAME).contains(command.consistency);
        return local && !keyBy.equals(KeyBy.NONE) ? Optional.of(Ties.ofKeys(keyBy, ignored)) : Optional.empty();
    }

    CheckedFile check(Path file) throws IOException, InterruptedException {
        try {
            return inGroups(
                    file,
                    ties(command)
                            .orElseThrow(() -> new Indivisible(
                                    command.spelling().isUsual()
                                            ? "with this --model, --consistency and --key-by, the parts cannot be checked independently"
                                            : "a file that needs --field, --function or --status is not split")));
        } catch (Indivisible e) {
            command.err.println(file + ": checked locally without splitting: " + e.getMessage());
            return here.check(file);
        }
    }

    private CheckedFile inGroups(Path file, Ties ties) throws IOException, InterruptedException {
        SplitHistory split = SplitHistory.of(file, ties, machines);
        List<Judged> groups =
                split.judge(GroupJudge.class, Packed.of(new GroupJudge.Order(command.words(), ties))).stream()
                        .map(answer -> (Judged) Packed.read(answer))
                        .toList();
        Optional<Judged> malformed = first(groups, Judged.Kind.MALFORMED);
        if (malformed.isPresent()) {
            throw new Indivisible(malformed.get().cause());
        }
        CheckedFile result = first(groups, Judged.Kind.INVALID).isPresent()
                ? explained(file, split, groups, ties)
                : decided(file, split, groups);
        return result.among(
                split.operations(),
                groups.stream().mapToLong(Judged::succeeded).sum(),
                groups.stream().mapToDouble(Judged::parseMillis).sum(),
                groups.stream().mapToDouble(Judged::checkMillis).sum());
    }

    private static Optional<Judged> first(List<Judged> groups, Judged.Kind kind) {
        return groups.stream().filter(group -> group.kind() == kind).findFirst();
    }

    private static CheckedFile decided(Path file, SplitHistory split, List<Judged> groups) {
        List<Verdict> undecided = groups.stream()
                .filter(group -> group.kind() == Judged.Kind.UNDECIDED)
                .map(group -> Verdict.unknown(group.cause()))
                .toList();
        if (undecided.isEmpty() && first(groups, Judged.Kind.VALID).isEmpty()) {
            throw new Indivisible("no part contains a result that could violate the model");
        }
        if (undecided.isEmpty() && groups.stream().mapToLong(Judged::operations).sum() != split.operations()) {
            throw new Indivisible("the operation counts of the parts do not add up");
        }
        String algorithms = groups.stream()
                .flatMap(group -> Stream.of(group.algorithms().split(" ")))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "))
                .strip();
        // A remark counts within its group, so those of several groups are listed and not added up.
        // A clause that several groups share stands once, in its last place.
        Set<String> clauses = new LinkedHashSet<>();
        for (Judged group : groups) {
            for (String clause : group.remark().split("; ", -1)) {
                clauses.remove(clause);
                clauses.add(clause);
            }
        }
        clauses.remove("");
        String remarks = String.join("; ", clauses);
        Map<String, Object> details = new HashMap<>(Map.of("algorithm", algorithms, Finding.REMARK, remarks));
        details.values().removeIf(""::equals);
        details.put(Finding.NOT_CHECKED, ofAll(groups, Judged::gaps));
        Finding finding =
                new Finding("groups", undecided.isEmpty() ? Verdict.valid() : Verdict.compose(undecided), details);
        long peakBytes = groups.stream().mapToLong(Judged::peakBytes).max().orElse(0);
        Origin origin = new Origin(Origin.Format.EVENTS, ofAll(groups, Judged::ignoredFields));
        return new CheckedFile(file, History.of().withOrigin(origin), 0, null, finding, 0, 0, peakBytes);
    }

    private static List<String> ofAll(List<Judged> groups, Function<Judged, List<String>> part) {
        return groups.stream().map(part).flatMap(List::stream).distinct().toList();
    }

    private CheckedFile explained(Path file, SplitHistory split, List<Judged> groups, Ties ties)
            throws IOException, InterruptedException {
        Excerpt excerpt = split.excerpt(tie -> {
            Judged group = groups.get(split.group(tie));
            return group.kind() == Judged.Kind.INVALID
                    && (group.violated().isEmpty() || group.violated().contains(tie));
        });
        try (TemporaryFolder folder = TemporaryFolder.create("violated")) {
            CheckedFile found = here.check(Files.write(folder.path().resolve("history.edn"), excerpt.lines()), file);
            if (found.finding().verdict() instanceof Valid) {
                throw new IllegalStateException(
                        "a remote worker found a violation that could not be reproduced" + " locally");
            }
            if (!excerpt.complete() || ties.areOfTransactions()) {
                command.err.println(file + ": the counts and the guarantees reported as holding cover only the "
                        + found.operations() + " operations around the violation");
            }
            return found.ranked(rank -> excerpt.ranks()[rank]);
        }
    }
}
