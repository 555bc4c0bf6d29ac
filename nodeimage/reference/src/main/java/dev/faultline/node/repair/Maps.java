package dev.faultline.node.repair;

import dev.faultline.node.datum.Data;
import dev.faultline.node.datum.Datum;
import dev.faultline.node.datum.Stamp;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Encodes sorted maps and sets as a count followed by the elements. */
final class Maps {

    private Maps() {}

    static <K, V> void write(
            ByteWriter to, SortedMap<K, V> map, BiConsumer<ByteWriter, K> key, BiConsumer<ByteWriter, V> value) {
        to.varint(map.size());
        map.forEach((each, item) -> {
            key.accept(to, each);
            value.accept(to, item);
        });
    }

    static <K> void write(ByteWriter to, SortedSet<K> set, BiConsumer<ByteWriter, K> one) {
        to.varint(set.size());
        set.forEach(each -> one.accept(to, each));
    }

    static <K extends Comparable<K>, V> SortedMap<K, V> read(
            ByteReader from, Function<ByteReader, K> key, Function<ByteReader, V> value) {
        SortedMap<K, V> map = new TreeMap<>();
        for (int left = from.count(); left > 0; left--) {
            K each = key.apply(from);
            map.put(each, value.apply(from));
        }
        return map;
    }

    static <K extends Comparable<K>> SortedSet<K> read(ByteReader from, Function<ByteReader, K> one) {
        SortedSet<K> set = new TreeSet<>();
        for (int left = from.count(); left > 0; left--) {
            set.add(one.apply(from));
        }
        return set;
    }

    static void range(ByteWriter to, Range range) {
        range.encode(to);
    }

    static void datum(ByteWriter to, Datum datum) {
        Data.encode(datum, to);
    }

    static void stamp(ByteWriter to, Stamp stamp) {
        stamp.encode(to);
    }
}
