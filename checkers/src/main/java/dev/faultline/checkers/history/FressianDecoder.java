package dev.faultline.checkers.history;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes Fressian, a binary format (github.com/Datomic/fressian), to {@link Edn} values. Each value starts with a code
 * byte. Repeated values and tags are cached at their first occurrence and then referenced by index. A type that EDN
 * lacks becomes a {@link Tagged} list of its components.
 */
final class FressianDecoder {
    /** A nesting limit that no real history reaches, and that prevents a stack overflow. */
    private static final int DEPTH_MAX = 400;

    private static final int SHORT_CACHED = 0x80;
    private static final int SHORT_STRUCT = 0xa0;
    private static final int ARRAYS = 0xb0;
    private static final int MAP = 0xc0;
    private static final int KEY = 0xca;
    private static final int CACHED = 0xcc;
    private static final int TO_CACHE = 0xcd;
    private static final int SHORT_BYTES = 0xd0;
    private static final int BYTES_CHUNK = 0xd8;
    private static final int BYTES = 0xd9;
    private static final int SHORT_STRING = 0xda;
    private static final int STRING_CHUNK = 0xe2;
    private static final int STRING = 0xe3;
    private static final int SHORT_LIST = 0xe4;
    private static final int LIST = 0xec;
    private static final int CLOSED_LIST = 0xed;
    private static final int OPEN_LIST = 0xee;
    private static final int NEW_STRUCT = 0xef;
    private static final int STRUCT = 0xf0;
    private static final int END = 0xfd;
    private static final int RESET = 0xfe;

    /** The tags of the codes that start at {@link #ARRAYS}. Each array has a length followed by its elements. */
    private static final List<String> ARRAY_TAGS =
            List.of("long[]", "double[]", "boolean[]", "int[]", "float[]", "Object[]");

    /** The types of the codes that start at {@link #MAP}. */
    private static final List<Struct> TAGS = List.of(
            new Struct("map", 1),
            new Struct("set", 1),
            new Struct("", 0),
            new Struct("uuid", 1),
            new Struct("regex", 1),
            new Struct("uri", 1),
            new Struct("bigint", 1),
            new Struct("bigdec", 2),
            new Struct("inst", 1),
            new Struct("sym", 2),
            new Struct("key", 2));

    private final ByteBuffer in;
    private final List<@Nullable Object> cache = new ArrayList<>();
    private final List<Struct> structs = new ArrayList<>();
    private int depth;

    /** A kind of value: its name, and how many parts follow. */
    private record Struct(String tag, int parts) {}

    FressianDecoder(ByteBuffer in) {
        this.in = in;
    }

    boolean hasMore() {
        return in.hasRemaining();
    }

    /**
     * The next value.
     *
     * @throws IllegalArgumentException where there is none
     */
    @Nullable
    Object value() {
        try {
            return value(in.get() & 0xff);
        } catch (BufferUnderflowException
                | IndexOutOfBoundsException
                | ArithmeticException
                | ClassCastException
                | NoSuchElementException
                | NullPointerException e) {
            throw new IllegalArgumentException(
                    "expected a value in Fressian at byte " + in.position() + " of the block", e);
        }
    }

    private @Nullable Object value(int code) {
        if (++depth > DEPTH_MAX) {
            throw new IllegalArgumentException("expected at most " + DEPTH_MAX + " levels of nesting");
        }
        Object value =
                code < SHORT_CACHED || code == 0xff ? (Object) whole(code) : code < MAP ? known(code) : other(code);
        depth--;
        return value;
    }

    /** Reads a packed integer of up to seven bytes, whose highest bits are in the code. */
    private long whole(int code) {
        if (code < 0x40 || code == 0xff) {
            return (byte) code;
        }
        int more = code < 0x60 ? 1 : code < 0x70 ? 2 : 3 + (code - 0x70) / 4;
        int zero = code < 0x60 ? 0x50 : code < 0x70 ? 0x68 : 0x72 + 4 * (more - 3);
        long number = (long) code - zero;
        for (int i = 0; i < more; i++) {
            number = number << 8 | (in.get() & 0xff);
        }
        return number;
    }

    private @Nullable Object known(int code) {
        if (code < SHORT_STRUCT) {
            return cache.get(code - SHORT_CACHED);
        }
        return code < ARRAYS
                ? struct(structs.get(code - SHORT_STRUCT))
                : struct(new Struct(ARRAY_TAGS.get(code - ARRAYS), 2));
    }

    private @Nullable Object other(int code) {
        if (code <= KEY) {
            return struct(TAGS.get(code - MAP));
        }
        return switch (code) {
            case CACHED -> cache.get(count());
            case TO_CACHE -> {
                int number = cache.size();
                cache.add(null); // A value gets its cache index before its children do.
                Object value = value();
                cache.set(number, value);
                yield value;
            }
            case CLOSED_LIST, OPEN_LIST -> listToEnd();
            case LIST -> list(count());
            case NEW_STRUCT -> {
                Struct struct = new Struct(String.valueOf(value()), count());
                structs.add(struct);
                yield struct(struct);
            }
            case STRUCT -> struct(structs.get(count()));
            case 0xf5 -> true;
            case 0xf6 -> false;
            case 0xf7 -> null;
            case 0xf8 -> in.getLong();
            case 0xf9 -> (double) in.getFloat();
            case 0xfa -> in.getDouble();
            case 0xfb -> 0.0;
            case 0xfc -> 1.0;
            case RESET -> {
                cache.clear();
                structs.clear();
                yield value();
            }
            default -> code >= SHORT_LIST && code < LIST ? list(code - SHORT_LIST) : text(code);
        };
    }

    private int count() {
        return Math.toIntExact(number(value()));
    }

    /** Bytes or a string, perhaps in chunks. */
    private Object text(int first) {
        boolean isString = first >= SHORT_STRING;
        int chunk = isString ? STRING_CHUNK : BYTES_CHUNK;
        StringBuilder text = new StringBuilder();
        int code = first;
        while (true) {
            boolean shorter =
                    isString ? code >= SHORT_STRING && code < STRING_CHUNK : code >= SHORT_BYTES && code < BYTES_CHUNK;
            if (!shorter && code != chunk && code != (isString ? STRING : BYTES)) {
                throw new IllegalArgumentException("expected a value in Fressian, not the code " + code);
            }
            byte[] bytes = bytes(shorter ? code - (isString ? SHORT_STRING : SHORT_BYTES) : count());
            text.append(new String(bytes, isString ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1));
            if (code != chunk) {
                return isString ? text.toString() : new Bytes(text.toString().getBytes(StandardCharsets.ISO_8859_1));
            }
            code = in.get() & 0xff;
        }
    }

    /** Raw bytes, which the enclosing tag interprets. */
    private record Bytes(byte[] bytes) {}

    private byte[] bytes(int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private List<@Nullable Object> list(int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        @Nullable Object[] elements = new Object[length];
        for (int i = 0; i < length; i++) {
            elements[i] = plain(value());
        }
        return Arrays.asList(elements);
    }

    private List<@Nullable Object> listToEnd() {
        List<@Nullable Object> elements = new ArrayList<>();
        for (int code = in.get() & 0xff; code != END; code = in.get() & 0xff) {
            elements.add(plain(value(code)));
        }
        return elements;
    }

    /** Converts bytes that no tag interpreted to a tagged list of numbers. */
    private static @Nullable Object plain(@Nullable Object value) {
        if (!(value instanceof Bytes raw)) {
            return value;
        }
        List<Object> numbers = new ArrayList<>();
        for (byte b : raw.bytes) {
            numbers.add((long) b);
        }
        return new Tagged(new Symbol("bytes"), numbers);
    }

    private @Nullable Object struct(Struct struct) {
        if (ARRAY_TAGS.contains(struct.tag)) {
            return list(count());
        }
        if (struct.parts < 0 || struct.parts > in.remaining()) {
            throw new BufferUnderflowException();
        }
        @Nullable Object[] parts = new Object[struct.parts];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = value();
        }
        return switch (struct.tag) {
            case "key" -> Keyword.of(name(parts));
            case "sym" -> new Symbol(name(parts));
            case "map" -> map(elements(parts[0]));
            case "set", "persistent-hash-set", "persistent-sorted-set" -> new LinkedHashSet<>(elements(parts[0]));
            case "vec", "map-entry", "byte" -> parts.length == 1 ? parts[0] : Arrays.asList(parts);
            case "char" -> (char) number(parts[0]);
            case "bigint" -> Edn.whole(new BigInteger(bytes(parts[0])));
            case "bigdec" -> new BigDecimal(new BigInteger(bytes(parts[0])), Math.toIntExact(number(parts[1])));
            case "ratio" -> Ratio.of(big(parts[0]), big(parts[1]));
            default -> new Tagged(new Symbol(struct.tag), plainParts(parts));
        };
    }

    private static @Nullable Object plainParts(@Nullable Object[] parts) {
        List<@Nullable Object> plain = new ArrayList<>();
        for (Object part : parts) {
            plain.add(plain(part));
        }
        return plain.size() == 1 ? plain.get(0) : plain;
    }

    private static Collection<?> elements(@Nullable Object value) {
        return value == null ? List.of() : (Collection<?>) value;
    }

    private static byte[] bytes(@Nullable Object value) {
        if (value instanceof Bytes raw) {
            return raw.bytes;
        }
        throw new IllegalArgumentException(
                "expected bytes in Fressian, not " + ByteSource.shown(String.valueOf(value)));
    }

    private static long number(@Nullable Object value) {
        if (value instanceof Long number) {
            return number;
        }
        throw new IllegalArgumentException(
                "expected a whole number in Fressian, not " + ByteSource.shown(String.valueOf(value)));
    }

    private static BigInteger big(@Nullable Object number) {
        return number instanceof BigInteger big ? big : BigInteger.valueOf(number(number));
    }

    private static String name(@Nullable Object[] parts) {
        return parts[0] == null ? String.valueOf(parts[1]) : parts[0] + "/" + parts[1];
    }

    private static Map<@Nullable Object, @Nullable Object> map(Collection<?> pairs) {
        Iterator<?> flat = pairs.iterator();
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        while (flat.hasNext()) {
            map.put(flat.next(), flat.next());
        }
        return map;
    }
}
