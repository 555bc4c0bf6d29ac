package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.CatchUpsSeen;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.Formats;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.Located;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.SystemUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A JSON file of faults with their times: those that a run injected, or those to inject. Its schema is the resource
 * {@code schedule.schema.json} in this package.
 */
public final class ScheduleFile {
    /** The newest format. Version 2 allows faults to overlap; a file without a version has version 1. */
    public static final int VERSION = 2;

    /** The fields that every fault has. */
    static final List<String> COMMON = List.of("kind", "shape", "atMillis", "holdMillis");

    /** The optional field that lists the clients' operations, which {@code harness.load.scripted} reads. */
    public static final String OPERATIONS = "operations";

    /** The optional field that lists the clients' final operations. */
    public static final String FINAL_OPERATIONS = "finalOperations";

    /** The service that each node ran when the file was written. */
    private static final String SERVICES = "services";

    private static final List<String> TOP =
            List.of("$schema", "version", SERVICES, "faults", OPERATIONS, FINAL_OPERATIONS);

    private ScheduleFile() {}

    /** Writes the file atomically. */
    public static void write(Path file, List<Scheduled> faults) {
        write(file, faults, Map.of());
    }

    /** @param extras further lists of the file, by name */
    public static void write(Path file, List<Scheduled> faults, Map<String, List<Map<String, Object>>> extras) {
        write(file, faults, extras, Topology.NONE);
    }

    /** Writes the file with the service name of each node ahead of the faults. */
    public static void write(
            Path file, List<Scheduled> faults, Map<String, List<Map<String, Object>>> extras, Topology topology) {
        Map<String, Object> schedule = new LinkedHashMap<>();
        schedule.put("version", timed(faults).size() < faults.size() || Overlaps.any(faults) ? 2 : 1);
        if (!topology.members().isEmpty()) {
            Map<String, String> services = new LinkedHashMap<>();
            topology.members().forEach(member -> services.put(member.node(), member.name()));
            schedule.put(SERVICES, services);
        }
        schedule.put("faults", faults.stream().map(ScheduleFile::written).toList());
        schedule.putAll(extras);
        Json.write(file, schedule);
    }

    /** The lists of objects that the file has beside its faults, by name; empty when it has faults only. */
    public static Map<String, List<Fields>> beside(Path file) {
        Fields top = new Fields(file, "", Located.read(file), List.of());
        Map<String, List<Fields>> lists = new LinkedHashMap<>();
        for (String name : List.of(OPERATIONS, FINAL_OPERATIONS)) {
            if (top.has(name)) {
                lists.put(name, top.objects(name));
            }
        }
        return lists;
    }

    /**
     * The same fault on the same nodes, with other values for some of its fields in a schedule.
     *
     * @param changes strings and numbers, by the name of their field
     * @throws IllegalArgumentException with one line that names the field and the allowed values
     */
    public static Fault withFields(Fault fault, FaultKind kind, List<String> nodes, Map<String, Object> changes) {
        Path source = Path.of(fault.kind() + " " + fault.shape());
        Map<String, Object> all = written(new Scheduled(1, fault, Duration.ZERO, Duration.ZERO));
        Form form = Form.of(new Fields(source, "", located(all), nodes), List.of(kind));
        new Fields(source, "", located(changes), nodes)
                .only(form.fields().stream()
                        .filter(name -> !List.of("targets", "links", "sides").contains(name))
                        .toList());
        if (changes.containsKey("latencyMillis")) {
            all.replace("jitterMillis", 0); // The default would undercut the given latency.
        }
        all.putAll(changes);
        return form.read().apply(new Fields(source, "", located(all), nodes));
    }

    /** A value as if a file had it, with the line 0. */
    private static Located located(Object value) {
        if (value instanceof Map<?, ?> map) {
            return new Located(
                    0,
                    map.entrySet().stream()
                            .collect(Collectors.toMap(Map.Entry::getKey, entry -> located(entry.getValue()))));
        }
        if (value instanceof Collection<?> items) {
            return new Located(0, items.stream().map(ScheduleFile::located).toList());
        }
        return new Located(0, value instanceof Integer number ? Long.valueOf(number) : value);
    }

    private static Map<String, Object> written(Scheduled scheduled) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("atMillis", scheduled.at().toMillis());
        fields.put("holdMillis", scheduled.hold().toMillis());
        Fault fault = scheduled.fault();
        fields.put("kind", fault.kind());
        fields.put("shape", fault.shape());
        fields.putAll(new TreeMap<>(fault.fields()));
        scheduled.trigger().ifPresent(trigger -> fields.putAll(trigger.fields()));
        return fields;
    }

    /**
     * Reads a schedule for a run.
     *
     * @param kinds the kinds of fault that it may contain
     * @param nodes the names of the cluster's nodes
     * @param timeLimit the duration of the load; every fault must begin before its end
     * @throws IllegalArgumentException with a one-line message that names the file, the line, the field and the allowed
     *     values
     */
    public static List<Scheduled> read(
            Path file, List<FaultKind> kinds, List<String> nodes, SystemUnderTest system, Duration timeLimit) {
        Optional<SearchRecord> search = file.endsWith("schedule.json")
                ? SearchRecord.read(new RunFolder(file.resolveSibling("")))
                : Optional.empty();
        if (search.filter(stored -> stored.is(CallsSeen.class)).isPresent()) {
            throw new IllegalArgumentException(
                    file
                            + ": a schedule has only times, so it cannot repeat traps at calls; use --trap, or that run's replay.sh");
        }
        if (search.filter(stored -> stored.is(CatchUpsSeen.class)).isPresent()) {
            throw new IllegalArgumentException(
                    file + ": a schedule cannot hold a catch-up; use --trap, or that run's replay.sh");
        }
        if (search.filter(stored -> stored.is(DeploymentSeen.class)).isPresent()) {
            throw new IllegalArgumentException(
                    file + ": a schedule cannot repeat a search of a deployment; use that run's replay.sh");
        }
        Fields top = new Fields(file, "", Located.read(file), nodes, system.topology(nodes));
        long version = top.has("version") ? top.whole("version") : 1;
        if (version < 1 || version > VERSION) {
            throw top.wrong(
                    "version",
                    version > VERSION
                            ? Formats.newer(version, VERSION)
                            : "must be 1 to " + VERSION + ", not " + version);
        }
        top.only(TOP);
        if (top.has(SERVICES)) {
            requireSameServices(top.object(SERVICES), nodes);
        }
        List<Scheduled> faults = new ArrayList<>();
        for (Fields fields : top.objects("faults")) {
            Scheduled next = scheduled(fields, faults, kinds, nodes, system);
            enough(fields, next, kinds, nodes.size());
            if (next.trigger().isEmpty()) {
                requireRoom(fields, timed(faults), next, version);
            }
            if (next.at().plus(next.lead()).compareTo(timeLimit) >= 0) {
                String less = next.lead().isZero() ? "" : " less beforeMillis";
                throw fields.wrong(
                        "atMillis",
                        "must be less than the time limit of " + timeLimit.toMillis() + less + ", not "
                                + next.at().toMillis());
            }
            requireTimeForDelay(fields, next, timeLimit);
            faults.add(next);
        }
        return faults;
    }

    /** Nodes are numbered in the order of the services, so after a change of that order the faults would hit other services. */
    private static void requireSameServices(Fields services, List<String> nodes) {
        services.only(nodes);
        for (String node : nodes) {
            String now = services.topology().nameOf(node);
            if (services.has(node) && !now.equals(node) && !services.word(node).equals(now)) {
                throw services.wrong(
                        node,
                        "was " + services.word(node) + " when the file was written, but is " + now
                                + " now; name the services in the faults, and remove \"services\"");
            }
        }
    }

    private static void requireTimeForDelay(Fields fields, Scheduled entry, Duration timeLimit) {
        Duration left = timeLimit.minus(entry.at());
        Duration delay = entry.trigger().map(Trigger::delay).orElse(Duration.ZERO);
        if (delay.compareTo(left) >= 0) {
            throw fields.wrong(
                    "delayMillis",
                    "must be less than the " + left.toMillis() + " ms from atMillis to the time limit, not "
                            + delay.toMillis());
        }
    }

    private static List<Scheduled> timed(List<Scheduled> faults) {
        return faults.stream().filter(fault -> fault.trigger().isEmpty()).toList();
    }

    private static void requireRoom(Fields fields, List<Scheduled> earlier, Scheduled next, long version) {
        if (earlier.isEmpty()) {
            return;
        }
        Scheduled last = earlier.get(earlier.size() - 1);
        Duration min = version == 1 ? last.end() : last.at();
        if (next.at().compareTo(min) < 0) {
            throw fields.wrong(
                    "atMillis",
                    "must be " + min.toMillis() + " or more, when the previous fault "
                            + (version == 1 ? "ends (to let faults overlap, set \"version\": 2)" : "starts") + ", not "
                            + next.at().toMillis());
        }
        Optional<String> conflict = Overlaps.conflict(earlier, next);
        if (conflict.isPresent()) {
            throw fields.wrong("atMillis", conflict.get());
        }
    }

    private static void enough(Fields fields, Scheduled next, List<FaultKind> kinds, int nodes) {
        for (FaultKind kind : kinds) {
            if (kind.name().equals(next.kind())
                    && nodes < kind.nodesMin()
                    && !kind.clientShapes().contains(next.fault().shape())) {
                throw fields.wrong(
                        "kind", "a " + kind.name() + " needs at least " + kind.nodesMin() + " nodes, not " + nodes);
            }
        }
    }

    private static Scheduled scheduled(
            Fields fields, List<Scheduled> earlier, List<FaultKind> kinds, List<String> nodes, SystemUnderTest system) {
        int number = earlier.size() + 1;
        Form form = Form.of(fields, kinds);
        fields.word(
                "kind",
                "fault of " + system.name(),
                kinds.stream()
                        .filter(kind -> kind.possibleOn(system) || hitsOnlyClients(fields, kind, system))
                        .map(FaultKind::name)
                        .sorted()
                        .toList());
        fields.only(form.allowed());
        Optional<Trigger> trigger = Trigger.read(fields, number);
        Duration at = trigger.isPresent() && !fields.has("atMillis") ? Duration.ZERO : fields.millis("atMillis", 0);
        Duration hold = fields.millis("holdMillis", 0);
        boolean logged =
                trigger.filter(on -> on.event() instanceof Trigger.LogLine).isPresent();
        if (logged && system.logs().isEmpty()) {
            throw fields.wrong("on", system.name() + " has no log");
        }
        Fault fault = RoleTargetedFault.read(
                form, fields, NodeRoles.names(number, logged, fields.topology()), earlier, nodes);
        requireFit(fields, fault, kinds);
        boolean trap = fault.kind().equals("disk") && fault.shape().startsWith(Trigger.FileCall.SHAPE_PREFIX);
        if (trap != trigger.flatMap(Trigger::fileCall).isPresent()) {
            throw fields.wrong(
                    trap ? "shape" : "on",
                    "a trigger with \"call\" and a disk fault with a shape such as trap-kill belong together");
        }

        if (fields.has("port") && form.kind().equals("partition")) {
            requirePeerPort(fields, fault, system);
        }
        Scheduled scheduled = new Scheduled(number, fault, at, hold, trigger);
        if (scheduled.needsLeader() && !(system instanceof HasLeader)) {
            throw fields.wrong(
                    trigger.filter(Trigger::needsLeader).isPresent() ? "on" : "targets",
                    "this fault depends on the leader, but " + system.name() + " does not report one");
        }
        return scheduled;
    }

    private static boolean hitsOnlyClients(Fields fields, FaultKind kind, SystemUnderTest system) {
        return fields.has("shape")
                && kind.clientShapes().contains(fields.word("shape"))
                && !system.ports().client().isEmpty();
    }

    private static void requireFit(Fields fields, Fault fault, List<FaultKind> kinds) {
        // The nodes of a role are only examples until the fault starts.
        List<String> known = fault instanceof RoleTargetedFault ? List.of() : List.copyOf(fault.targets());
        for (FaultKind kind : kinds) {
            for (String node : kind.name().equals(fault.kind()) ? known : List.<String>of()) {
                fields.topology().groupOf(node).flatMap(kind::obstacleIn).ifPresent(obstacle -> {
                    throw fields.wrong("targets", obstacle);
                });
            }
        }
    }

    /** Blocking any other port between the nodes would be proved, and would test nothing. */
    private static void requirePeerPort(Fields fields, Fault fault, SystemUnderTest system) {
        List<Integer> reached = fault.links().stream()
                .flatMap(link -> fields.topology().member(link.to()).stream())
                .flatMap(member -> member.ports().peer().stream())
                .distinct()
                .toList();
        List<Integer> ports = reached.isEmpty() ? system.ports().peer() : reached;
        long port = fields.whole("port");
        if (!ports.contains((int) port)) {
            throw fields.wrong(
                    "port", "must be one of the peer ports of " + system.name() + " " + ports + ", not " + port);
        }
    }
}
