package dev.faultline.harness.verdict;

import static dev.faultline.harness.run.Recorded.nanos;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.checkers.backup.RestoreChecker;
import dev.faultline.checkers.collections.SetChecker;
import dev.faultline.checkers.history.HistoryWriter;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.harness.client.Replicas;
import dev.faultline.harness.client.Service;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.Workload.Shape;
import dev.faultline.harness.client.capability.ChecksRestores;
import dev.faultline.harness.client.capability.ExpectsFinalState;
import dev.faultline.harness.client.capability.ExpectsFinalState.Expectation;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.Topology.Group;
import dev.faultline.harness.fault.StagedCluster;
import dev.faultline.harness.fault.record.UpgradeCourse;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.inject.KnownFaults;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RecordFixtures;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.store.load.RecoveryTerms;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.system.PaperSystem;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.verdict.record.RunInventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A VALID run of a set workload, which a test edits before the rules check it. Times are milliseconds. A client of n1 adds
 * an element every 250 ms for 20 s, n3 is down from 3 to 6 s, and n1 answers a final read at 21 s.
 */
final class EditedRun {
    private static final JsonMapper JSON = new JsonMapper();

    final Recorded history = new Recorded();
    private final Map<String, Object> test = new HashMap<>(Map.of("rate", 4, "recoveryTimeSeconds", 10));
    private final Map<String, Object> load = new HashMap<>();
    private final Map<String, String> options = new HashMap<>();
    private final List<Long> added = new ArrayList<>();
    private final List<Runnable> reads = new ArrayList<>();
    private Consumer<RunFolder> files = folder -> {};
    private List<Window> faults =
            new KnownFaults().add("kill", "n3", 3000, 6000).windows();
    private LongPredicate fails = at -> false;
    private SystemUnderTest system = new Logging(List.of("/db.log"));
    private String workload = "set";
    private String log = "started";
    private int missing;
    private boolean hasFinalRead = true;
    private Set<String> functions = Set.of();

    private record Logging(List<String> logs) implements PaperSystem {
        @Override
        public Optional<Process> process(Node node) {
            return Optional.empty();
        }
    }

    private record Adds(String name, Set<String> expected, List<Invocation> adds)
            implements Workload<Service>, ChecksRestores, ExpectsFinalState, ExpectsFinalState.Expectation {
        @Override
        public Generator operations(Shape shape, Options options) {
            return Generators.then();
        }

        @Override
        public Set<String> functions(Options options) {
            return expected;
        }

        @Override
        public boolean changesMembers() {
            return name.equals("membership");
        }

        @Override
        public Checker checker(Options options) {
            return new SetChecker();
        }

        @Override
        public Optional<Replicas> replicas(Options options) {
            return Optional.of(Replicas.of(options, Replicas::keyed));
        }

        @Override
        public RestoreChecker restoreChecker(Options options) {
            return RestoreChecker.ofSet();
        }

        @Override
        public Optional<Expectation> expectation(Options options) {
            return Optional.of(this);
        }

        @Override
        public Expectation after(Invocation add, Completion completion, long nanos) {
            return new Adds(
                    name, expected, Stream.concat(adds.stream(), Stream.of(add)).toList());
        }

        @Override
        public boolean isFurtherRead(Object argument) {
            return argument != null;
        }

        @Override
        public List<Invocation> missingFrom(List<ExpectsFinalState.Read> reads) {
            return adds.stream()
                    .filter(add -> reads.stream().noneMatch(read -> ((List<?>) read.result()).contains(add.value())))
                    .toList();
        }
    }

    /** Sets a field of {@code test.json}. */
    EditedRun test(String field, Object value) {
        test.put(field, value);
        return this;
    }

    /** Sets a field of {@code load.json}. */
    EditedRun load(String field, Object value) {
        load.put(field, value);
        return this;
    }

    /** The run has a closing load, which ends with the adds. */
    EditedRun closingLoad() {
        RecoveryTerms.Lengths lengths = new RecoveryTerms.Lengths(nanos(3000), nanos(3000), nanos(10_000));
        RecoveryTerms.Limits limits = new RecoveryTerms.Limits(0.1, 0.05, 0.5, true);
        return load(
                "recovery", new RecoveryTerms(0, nanos(3000), 0, nanos(20_000), false, List.of(), lengths, limits, 0));
    }

    EditedRun objective(String objective) {
        return test("objectives", List.of(objective));
    }

    EditedRun finalReads(String demand) {
        options.put(Replicas.FINAL_READS, demand);
        return this;
    }

    EditedRun faults(KnownFaults known) {
        faults = known.windows();
        return this;
    }

    /** Replaces the fault with the upgrade of a single replica, which serves on the new version from 4 s on. */
    EditedRun upgrade(UpgradeCourse.Failure... failures) {
        UpgradeCourse.Period upgraded = new UpgradeCourse.Period(
                UpgradeCourse.Stage.NEW_VERSION, nanos(1000), nanos(3000), List.of(), List.of("n1"), "");
        boolean rollsBack = Stream.of(failures).anyMatch(failure -> failure.stage() == UpgradeCourse.Stage.ROLLBACK);
        UpgradeCourse course =
                new UpgradeCourse("app:1", "app:2", false, true, rollsBack, List.of(upgraded), List.of(failures));
        Proof proof = new Proof(
                true, nanos(3000), nanos(6000), "", "", Map.of(UpgradeCourse.MEASUREMENT, course.asMeasurement()));
        List<String> none = List.of();
        faults = List.of(RecordFixtures.window(
                "F1",
                "upgrade",
                "rolling",
                "upgrade n1",
                List.of("n1"),
                List.of(),
                List.of(),
                none,
                none,
                nanos(3000),
                nanos(4000),
                nanos(6000),
                nanos(6000),
                1,
                proof,
                null));
        return test("faults", List.of("upgrade"));
    }

    EditedRun fault(String kind, long from, long to) {
        return faults(new KnownFaults().add(kind, "n3", from, to));
    }

    /** The adds that begin at these times are refused. */
    EditedRun fails(LongPredicate when) {
        fails = fails.or(when);
        return this;
    }

    EditedRun down(long from, long to) {
        return fails(at -> from <= at && at < to);
    }

    /** Makes the workload a probe of n1, which calls n3. */
    EditedRun probe() {
        workload = "probe";
        Group web = new Group("web", List.of("n1"), 1, List.of("db"), false);
        Group db = new Group("db", List.of("n3"), 1, List.of(), false);
        return test("topology", new Topology(List.of(), List.of(web, db), web.nodes()));
    }

    /** The workload's clients remove members. */
    EditedRun changingMembers() {
        workload = "membership";
        return this;
    }

    /** The workload declares this kind of operation. */
    EditedRun expects(String function) {
        functions = Set.of(function);
        return this;
    }

    EditedRun system(SystemUnderTest other) {
        system = other;
        return this;
    }

    EditedRun log(String text) {
        log = text;
        return this;
    }

    EditedRun withoutFinalRead() {
        hasFinalRead = false;
        return this;
    }

    /** The read at 21 s lacks this many elements. */
    EditedRun lacks(int elements) {
        missing = elements;
        return this;
    }

    EditedRun read(long process, long at, int lacking) {
        reads.add(() -> history.ok(process, at, at + 10, "read", null, added.subList(lacking, added.size())));
        return this;
    }

    EditedRun file(Consumer<RunFolder> write) {
        files = files.andThen(write);
        return this;
    }

    EditedRun lines(Function<RunFolder, Path> file, Object... records) {
        return file(folder -> SafeFiles.write(
                file.apply(folder),
                Stream.of(records).map(line -> JSON.valueToTree(line) + "\n").collect(Collectors.joining())));
    }

    VerdictRecord verdict(Path directory) throws IOException {
        return VerdictWriter.write(store(directory), new StagedCluster(3).clock, 0);
    }

    /** @param expected the verdict and the codes of all its causes, separated by spaces */
    void assertVerdict(Path directory, String expected) throws IOException {
        VerdictRecord verdict = verdict(directory);
        Stream<String> causes =
                verdict.causes().stream().map(VerdictRecord.Reason::code).distinct();
        assertThat(causes.reduce(verdict.verdict(), (words, cause) -> words + " " + cause))
                .as(verdict.sentence())
                .isEqualTo(expected);
    }

    StoredRun store(Path directory) throws IOException {
        for (long at = 100; at < 20_000; at += 250) {
            if (fails.test(at)) {
                history.failed(0, at, at + 10, "add", at);
            } else {
                history.ok(0, at, at + 10, "add", at, at);
                added.add(at);
            }
        }
        history.step(20_900, "recover", ExpectsFinalState.READS_AGAIN);
        (hasFinalRead ? read(0, 21_000, missing) : this).reads.forEach(Runnable::run);
        RunFolder folder = new RunFolder(directory);
        Json.write(folder.test(), Recorded.lasting(20, "kill"));
        ObjectNode fields = (ObjectNode) JSON.readTree(folder.test().toFile());
        test.forEach(fields::putPOJO);
        JSON.writeValue(folder.test().toFile(), fields);
        JSON.convertValue(load, LoadWaitsRecord.class).write(folder);
        Json.write(folder.faults(), Recorded.faults(faults.toArray(Window[]::new)));
        HistoryWriter.write(history.history(), folder.history());
        for (String node : Recorded.NODES) {
            Files.writeString(Files.createDirectories(folder.logs(node)).resolve("db.log"), log);
        }
        RunInventory.EMPTY.writeWithFilesOf(folder);
        files.accept(folder);
        return new StoredRun(
                system,
                new Adds(workload, functions, List.of()),
                Options.resolve(Replicas.options(), options),
                folder,
                Long.MAX_VALUE);
    }
}
