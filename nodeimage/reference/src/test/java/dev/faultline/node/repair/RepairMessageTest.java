package dev.faultline.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Scale;
import dev.faultline.node.datum.Elements;
import dev.faultline.node.datum.Register;
import dev.faultline.node.datum.Stamp;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RepairMessageTest {
    private static final HashRange PART = HashRange.ALL.part(15).part(3);

    static Stream<RepairMessage> messages() {
        return Stream.of(
                new RepairMessage.Compare(7, new TreeMap<>(Map.of(HashRange.ALL, -1L, PART, 5L))),
                new RepairMessage.Compared(
                        1L << 61,
                        new TreeMap<>(Map.of(PART, 9L)),
                        new TreeMap<>(Map.of(HashRange.ALL.part(0), new TreeMap<>(Map.of("k", -3L))))),
                new RepairMessage.Exchange(
                        3, new TreeMap<>(Map.of("s", Elements.of(-5, 5))), new TreeSet<>(List.of("a", "b"))),
                new RepairMessage.Exchanged(4, new TreeMap<>(Map.of("r", new Register(new Stamp(9, 2), null)))),
                new RepairMessage.Deleted(5, new TreeMap<>(Map.of("r", new Stamp(9, 2)))),
                new RepairMessage.Known(6),
                new RepairMessage.Forget(new TreeMap<>(Map.of("r", new Stamp(9, 2))), new TreeSet<>(List.of(1, 2))));
    }

    private static byte[] bytes(RepairMessage message) {
        ByteWriter to = new ByteWriter();
        message.encode(to);
        return to.toBytes();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void what_was_written_is_read(RepairMessage message) {
        ByteReader from = new ByteReader(bytes(message));
        assertThat(RepairMessage.decode(from)).isEqualTo(message).hasToString(message.toString());
        from.end();
    }

    @Test
    void damaged_messages_are_refused_or_read_as_others() {
        List<RepairMessage> messages = messages().toList();
        int refused = 0;
        for (int seed = 0; seed < Scale.of(20_000); seed++) {
            Random random = new Random(seed);
            byte[] bytes = bytes(messages.get(random.nextInt(messages.size())));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                assertThat(RepairMessage.decode(new ByteReader(bytes)).toString())
                        .isNotEmpty();
            } catch (MalformedException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
