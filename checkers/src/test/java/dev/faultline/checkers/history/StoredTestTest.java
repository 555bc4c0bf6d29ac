package dev.faultline.checkers.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Jepsen's binary format, as a small writer of it here writes it. */
class StoredTestTest {
    private static final History HISTORY = History.of(
            Event.invoke(0, "write", List.of("k", 1_000_000)).at(5),
            Event.of(EventType.INFO, ProcessId.NEMESIS, "start", Map.of(Keyword.of("cut"), Set.of("n1")))
                    .at(1L << 40),
            Event.ok(0, "write", List.of("k", 1_000_000)).at(1L << 40).with("node", "n2"),
            Event.invoke(
                    1,
                    "txn",
                    Arrays.asList(Arrays.asList(Keyword.of("r"), -77, null), -1, 1.5, 0.0, true, "zażółć".repeat(40))),
            Event.info(1, "txn", null)
                    .withError(List.of(Keyword.of("a/b"), new BigDecimal("1.25"), BigInteger.TEN.pow(30), 1L << 55)));

    /** Writes Fressian as far as histories need it. */
    private static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final DataOutputStream out = new DataOutputStream(bytes);
        private final List<Object> cache = new ArrayList<>();
        private boolean knowsEvents;

        void event(Event event) throws IOException {
            out.writeByte(knowsEvents ? 0xa0 : 0xef);
            if (!knowsEvents) {
                value("jepsen.history.Op");
                value(7L);
                knowsEvents = true;
            }
            value(event.index());
            value(event.time());
            cached(Keyword.of(event.type().word()));
            value(event.process().name());
            cached(Keyword.of(event.function()));
            value(event.value());
            Map<Object, Object> extra = new LinkedHashMap<>(event.extra());
            if (event.error() != null) {
                extra.put(Keyword.of("error"), event.error());
            }
            value(extra.isEmpty() ? null : extra);
        }

        private void cached(Object value) throws IOException {
            int known = cache.indexOf(value);
            if (known >= 0) {
                out.writeByte(known < 32 ? 0x80 + known : 0xcc);
                if (known >= 32) {
                    value((long) known);
                }
                return;
            }
            cache.add(value);
            out.writeByte(0xcd);
            value(value);
        }

        void value(Object value) throws IOException {
            if (value == null) {
                out.writeByte(0xf7);
            } else if (value instanceof Long number) {
                whole(number);
            } else if (value instanceof Boolean flag) {
                out.writeByte(flag ? 0xf5 : 0xf6);
            } else if (value instanceof Double number) {
                out.writeByte(number == 0 ? 0xfb : 0xfa);
                if (number != 0) {
                    out.writeDouble(number);
                }
            } else if (value instanceof BigDecimal number) {
                out.writeByte(0xc7);
                bytes(number.unscaledValue().toByteArray());
                value((long) number.scale());
            } else if (value instanceof BigInteger number) {
                out.writeByte(0xc6);
                bytes(number.toByteArray());
            } else if (value instanceof String text) {
                text(text);
            } else if (value instanceof Keyword keyword) {
                out.writeByte(0xca);
                int slash = keyword.name().indexOf('/');
                if (slash < 0) {
                    value(null);
                } else {
                    cached(keyword.name().substring(0, slash));
                }
                cached(keyword.name().substring(slash + 1));
            } else if (value instanceof Map<?, ?> map) {
                out.writeByte(0xc0);
                List<Object> flat = new ArrayList<>();
                map.forEach((k, v) -> flat.addAll(Arrays.asList(k, v)));
                list(flat);
            } else if (value instanceof Set<?> set) {
                out.writeByte(0xc1);
                list(set);
            } else {
                list((Collection<?>) value);
            }
        }

        private void whole(long number) throws IOException {
            if (number >= -1 && number < 64) {
                out.writeByte((int) number);
            } else if (number >= -(1L << 19) && number < 1L << 19) {
                out.writeByte((int) (0x68 + (number >> 16)));
                out.writeShort((int) number);
            } else if (number >= 0 && number < 1L << 41) {
                out.writeByte((int) (0x7a + (number >> 40)));
                out.writeByte((int) (number >> 32));
                out.writeInt((int) number);
            } else {
                out.writeByte(0xf8);
                out.writeLong(number);
            }
        }

        private void bytes(byte[] raw) throws IOException {
            out.writeByte(0xd9);
            whole(raw.length);
            out.write(raw);
        }

        /** Long ones in chunks, with characters in one piece. */
        private void text(String text) throws IOException {
            int at = 0;
            while (text.length() - at > 100) {
                byte[] chunk = text.substring(at, at + 100).getBytes(StandardCharsets.UTF_8);
                out.writeByte(0xe2);
                whole(chunk.length);
                out.write(chunk);
                at += 100;
            }
            byte[] rest = text.substring(at).getBytes(StandardCharsets.UTF_8);
            out.writeByte(rest.length < 8 ? 0xda + rest.length : 0xe3);
            if (rest.length >= 8) {
                whole(rest.length);
            }
            out.write(rest);
        }

        private void list(Collection<?> list) throws IOException {
            out.writeByte(list.size() < 8 ? 0xe4 + list.size() : 0xec);
            if (list.size() >= 8) {
                whole(list.size());
            }
            for (Object element : list) {
                value(element);
            }
        }
    }

    private static byte[] block(int kind, byte[] data) {
        ByteBuffer block = ByteBuffer.allocate(28 + data.length);
        block.putLong(0, block.capacity()).putShort(12, (short) kind).put(28, data);
        CRC32 sum = new CRC32();
        sum.update(data);
        sum.update(block.array(), 0, 28);
        return block.putInt(8, (int) sum.getValue()).array();
    }

    /** A whole test, whose history is in chunks of two events. */
    private static byte[] stored() throws IOException {
        List<byte[]> blocks = new ArrayList<>();
        ByteBuffer chunks = ByteBuffer.allocate(8 + 12 * 3).putLong(HISTORY.size());
        for (int from = 0; from < HISTORY.size(); from += 2) {
            Writer writer = new Writer();
            for (Event event : HISTORY.events().subList(from, Math.min(from + 2, HISTORY.size()))) {
                writer.event(event);
            }
            blocks.add(block(4, writer.bytes.toByteArray()));
            chunks.putLong(from).putInt(blocks.size());
        }
        blocks.add(block(5, chunks.array()));
        Writer test = new Writer();
        test.out.write(new byte[] {(byte) 0xc0, (byte) 0xe8}); // a map from two keys
        test.value(Keyword.of("name"));
        test.value("registers");
        test.value(Keyword.of("history"));
        test.out.writeByte(0xef);
        test.value("block-ref");
        test.value(1L);
        test.value((long) blocks.size());
        blocks.add(block(2, test.bytes.toByteArray()));

        ByteBuffer index = ByteBuffer.allocate(4 + 12 * blocks.size()).putInt(blocks.size());
        ByteBuffer file = ByteBuffer.allocate(10_000)
                .put("JEPSEN".getBytes(StandardCharsets.US_ASCII))
                .putInt(1)
                .putLong(0);
        for (int i = 0; i < blocks.size(); i++) {
            index.putInt(i + 1).putLong(file.position());
            file.put(blocks.get(i));
        }
        file.putLong(10, file.position()).put(block(1, index.array()));
        return Arrays.copyOf(file.array(), file.position());
    }

    private static History read(byte[] bytes) throws IOException {
        return History.read(new ByteArrayInputStream(bytes), "test.jepsen", bytes.length, Set.of());
    }

    @Test
    void theHistoryOfAStoredTestIsRead() throws IOException {
        assertThat(read(stored()).events()).isEqualTo(HISTORY.events());
    }

    @Test
    void twoTestsInOneFileAreRefused() throws IOException {
        byte[] one = stored();
        byte[] two = Arrays.copyOf(one, 2 * one.length);
        System.arraycopy(one, 0, two, one.length, one.length);
        assertThatThrownBy(() -> read(two)).hasMessageEndingWith("but another begins at byte " + one.length);
    }

    @Test
    void aFileThatWasCutOffIsRefusedInOneLine() throws IOException {
        byte[] whole = stored();
        for (int length = 6; length < whole.length; length += 3) {
            byte[] torn = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(torn))
                    .isInstanceOf(HistoryFormatException.class)
                    .hasMessageMatching(
                            "test.jepsen:1:1: expected \\d+ bytes at byte \\d+ of the stored test, but the file ends");
        }
    }

    @Test
    void aBitThatFlippedIsFound() throws IOException {
        byte[] whole = stored();
        for (int at = 10; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= (byte) (1 << at % 8);
            assertThatThrownBy(() -> read(damaged))
                    .isInstanceOf(HistoryFormatException.class)
                    .hasMessageMatching("test.jepsen:1:1: expected .{1,200}");
        }
    }

    @Test
    void whateverHasARightChecksumIsReadOrRefused() throws IOException {
        Writer writer = new Writer();
        HISTORY.events().forEach(event -> {
            try {
                writer.event(event);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        byte[] whole = writer.bytes.toByteArray();
        Random random = new Random(4);
        int refused = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(whole.length)] = (byte) random.nextInt(256);
            FressianDecoder values = new FressianDecoder(ByteBuffer.wrap(damaged));
            try {
                while (values.hasMore()) {
                    values.value();
                }
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 4_900);
    }
}
