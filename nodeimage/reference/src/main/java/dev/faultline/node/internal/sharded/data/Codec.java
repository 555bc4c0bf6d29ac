package dev.faultline.node.internal.sharded.data;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Encodes a type as its declaration describes it: a record as its components, an enum as its ordinal, and a sealed
 * interface as the number of the variant followed by that variant. Components may also be lists, sorted maps, byte arrays,
 * {@code long}, {@code int} and {@code boolean}. A record must have only one constructor. Changing a declaration changes the format.
 */
public final class Codec<T> {

    public static final Codec<Frame> FRAME = new Codec<>(Frame.class);
    public static final Codec<Request> REQUEST = new Codec<>(Request.class);
    public static final Codec<Answer> ANSWER = new Codec<>(Answer.class);

    private record Format(BiConsumer<ByteWriter, Object> writer, Function<ByteReader, Object> reader) {}

    private final Class<T> type;
    private final Format format;

    public Codec(Class<T> type) {
        this.type = type;
        this.format = format(type);
    }

    public byte[] encode(T value) {
        ByteWriter to = new ByteWriter();
        write(to, value);
        return to.toBytes();
    }

    /** @throws MalformedException if these bytes are not exactly one value */
    public T decode(byte[] bytes) {
        return read(new ByteReader(bytes));
    }

    void write(ByteWriter to, T value) {
        format.writer.accept(to, value);
    }

    T read(ByteReader from) {
        T value = type.cast(format.reader.apply(from));
        from.end();
        return value;
    }

    private static Format format(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == List.class
                    ? list(format(arguments[0]))
                    : sortedMap(format(arguments[0]), format(arguments[1]));
        }
        Class<?> plain = (Class<?>) type;
        if (plain == long.class || plain == Long.class) {
            return new Format((to, value) -> to.signed((Long) value), ByteReader::signed);
        } else if (plain == int.class || plain == Integer.class) {
            return new Format((to, value) -> to.varint((Integer) value), ByteReader::natural);
        } else if (plain == boolean.class) {
            return new Format((to, value) -> to.bool((Boolean) value), ByteReader::bool);
        } else if (plain == byte[].class) {
            return new Format((to, value) -> to.bytes((byte[]) value), ByteReader::bytes);
        } else if (plain.isEnum()) {
            List<?> constants = List.of(plain.getEnumConstants());
            return new Format((to, value) -> to.u8(constants.indexOf(value)), from -> oneOf(constants, from));
        }
        return plain.isRecord() ? record(plain) : variants(plain);
    }

    private static Format list(Format element) {
        return new Format(
                (to, value) -> {
                    to.varint(((List<?>) value).size());
                    ((List<?>) value).forEach(each -> element.writer.accept(to, each));
                },
                from -> {
                    Object[] elements = new Object[from.count()];
                    Arrays.setAll(elements, i -> element.reader.apply(from));
                    return List.of(elements);
                });
    }

    private static Format sortedMap(Format keys, Format values) {
        return new Format(
                (to, map) -> {
                    to.varint(((SortedMap<?, ?>) map).size());
                    ((SortedMap<?, ?>) map).forEach((key, value) -> {
                        keys.writer.accept(to, key);
                        values.writer.accept(to, value);
                    });
                },
                from -> {
                    SortedMap<Object, Object> map = new TreeMap<>();
                    for (int left = from.count(); left > 0; left--) {
                        map.put(keys.reader.apply(from), values.reader.apply(from));
                    }
                    return map;
                });
    }

    private static Format record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Method[] accessors =
                Stream.of(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
        Format[] formats =
                Stream.of(components).map(each -> format(each.getGenericType())).toArray(Format[]::new);
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        Method.setAccessible(accessors, true);
        return new Format(
                (to, value) -> {
                    try {
                        for (int i = 0; i < formats.length; i++) {
                            formats[i].writer.accept(to, accessors[i].invoke(value));
                        }
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("cannot encode " + type, e);
                    }
                },
                from -> {
                    Object[] arguments = new Object[formats.length];
                    Arrays.setAll(arguments, i -> formats[i].reader.apply(from));
                    try {
                        return constructor.newInstance(arguments);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException("cannot decode " + type, e);
                    }
                });
    }

    private static Format variants(Class<?> sealed) {
        List<Class<?>> variants =
                leaves(sealed).sorted(Comparator.comparing(Class::getName)).toList();
        List<Format> formats = variants.stream().map(Codec::format).toList();
        return new Format(
                (to, value) -> {
                    int number = variants.indexOf(value.getClass());
                    formats.get(number).writer.accept(to.u8(number), value);
                },
                from -> oneOf(formats, from).reader.apply(from));
    }

    private static Stream<Class<?>> leaves(Class<?> type) {
        return type.isInterface() ? Stream.of(type.getPermittedSubclasses()).flatMap(Codec::leaves) : Stream.of(type);
    }

    private static <E> E oneOf(List<E> choices, ByteReader from) {
        int number = from.u8();
        if (number >= choices.size()) {
            throw new MalformedException("variant " + number + " of only " + choices.size());
        }
        return choices.get(number);
    }
}
