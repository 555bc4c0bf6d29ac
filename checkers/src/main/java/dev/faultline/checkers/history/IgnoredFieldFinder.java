package dev.faultline.checkers.history;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import it.unimi.dsi.fastutil.ints.IntSet;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the fields of clients' events that no checker reads, although they might change what an event means. */
final class IgnoredFieldFinder {
    /** Checkers read these, or they only describe how Jepsen or Faultline performed an operation. */
    private static final Set<String> KNOWN = Set.of(
            "final?", "returned", "rebalance-log", "seek-to-beginning?", "sub-via", "poll-ms", "due", "level", "debug");

    /** These either stand in for one of Jepsen's keys, or say nothing about the outcome and the value. */
    private static final Set<FieldRole> HARMLESS = EnumSet.of(
            FieldRole.PROCESS,
            FieldRole.FUNCTION,
            FieldRole.TIME,
            FieldRole.DURATION,
            FieldRole.ERROR,
            FieldRole.KEY,
            FieldRole.NODE,
            FieldRole.TTL,
            FieldRole.LEASE);

    private static final int NAMES_MAX = 50;

    private IgnoredFieldFinder() {}

    /** The names in the order of their first use. A field that only repeats its event's type or value is left out. */
    static List<String> of(
            EventColumns events, EventExtrasTable details, ValueInterner values, ProcessTable processes) {
        List<String> names = new ArrayList<>();
        IntSet settled = new IntOpenHashSet();
        for (int i = 0; i < events.detailedCount() && names.size() < NAMES_MAX; i++) {
            int rank = events.detailedRank(i);
            if (!processes.isClient(events.process(rank))) {
                continue;
            }
            IntArrayList codes = details.codes(events.detailAt(i));
            for (int at = 1; at < codes.size(); at += 2) {
                int key = codes.getInt(at);
                int value = codes.getInt(at + 1);
                if (settled.contains(key) || value == ValueInterner.NIL || value == events.value(rank)) {
                    continue;
                }
                FieldRole.Name name = FieldRole.name(values.value(key));
                if (KNOWN.contains(name.text()) || HARMLESS.contains(name.part())) {
                    settled.add(key);
                } else if (!repeats(events.type(rank), name.part(), values.value(value))) {
                    settled.add(key);
                    names.add(name.text());
                }
            }
        }
        return names;
    }

    private static boolean repeats(EventType type, @Nullable FieldRole part, @Nullable Object value) {
        return (part == FieldRole.TYPE || part == FieldRole.STATUS)
                && type.word().equals(EventCodec.word(value));
    }
}
