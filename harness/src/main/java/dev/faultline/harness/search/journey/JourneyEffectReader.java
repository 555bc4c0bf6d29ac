package dev.faultline.harness.search.journey;

import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.JourneyRequest;
import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.capability.DeclaresWrites;
import dev.faultline.harness.client.capability.EffectList;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Test;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Performs the reads of a journey's effects, which need the whole cluster and not only a client's connection. */
public final class JourneyEffectReader {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String ENTRIES = "entries";
    private static final int STATUS_OF_A_LIST = 200;

    private final Test test;
    private final Field field;
    private final List<EffectList> lists;

    public JourneyEffectReader(Test test, Field field) {
        this.test = test;
        this.field = field;
        lists = test.workload() instanceof ReplaysJourney && test.system() instanceof DeclaresWrites declared
                ? declared.journeyEffects()
                : List.of();
    }

    /** Empty if the operation is for the client. The effects are the last steps of the outline. */
    public Optional<Completion> read(ClientProcess client, Invocation invocation) throws Exception {
        if (lists.isEmpty() || !invocation.function().equals("read")) {
            return Optional.empty();
        }
        JourneyRequest request = JourneyRequest.of(invocation.value());
        JourneyOutline outline =
                JourneyOutline.of(client.invoke(new Invocation(0, 0, -1, JourneyOutline.FUNCTION, null))
                        .value());
        int index =
                outline.at(request.position()).number() - 1 - (outline.steps().size() - lists.size());
        return index < 0 ? Optional.empty() : Optional.of(read(lists.get(index), request));
    }

    private Completion read(EffectList list, JourneyRequest request) throws Exception {
        List<Node> entry = InitialNodeNames.ofClients(
                        test.system(), field.cluster().names())
                .stream()
                .map(field.cluster()::node)
                .toList();
        long lastPoll = field.clock().nanos() + test.opTimeout().toNanos() / 2;
        while (true) {
            long own = list.reader().read(field.cluster(), entry, test.options(), test.opTimeout()).stream()
                    .filter(value -> value == request.journey())
                    .count();
            // After a race, it may be right that there is no entry.
            if (own > 0 || request.purpose() == JourneyRequest.Purpose.VIEW) {
                return reply(Map.of(ENTRIES, Long.toString(list.once() ? own : Math.min(own, 1))), "");
            } else if (field.clock().nanos() > lastPoll) {
                return reply(
                        Map.of(ENTRIES, "0", JourneyReply.UNTIL, "not met"),
                        "no entry had the replay's {fresh} within half of --op-timeout");
            }
            field.clock().pause(POLL.toNanos());
        }
    }

    private static Completion reply(Map<String, String> fields, String problem) {
        return Completion.ok(JourneyReply.answered(STATUS_OF_A_LIST, "", fields, false, problem)
                .toData());
    }
}
