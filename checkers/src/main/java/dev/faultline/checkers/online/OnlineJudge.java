package dev.faultline.checkers.online;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history while it is still being recorded. The events so far form a history whose open operations have an
 * unknown outcome. For the checkers that {@link PrefixClosedCheckers} names, an invalid prefix makes the whole history invalid.
 *
 * <p>Each independent object is checked again after it has new events. Where the checker allows it, an object's past is
 * reduced to what its future can depend on ({@link PrefixCompactor}). The check is sound: every reported violation is also one of
 * the whole history. {@link #forgotten} lists the cases in which it is not complete.
 *
 * <p>Not thread-safe.
 */
public final class OnlineJudge {
    private final PrefixClosedCheckers early;
    private final Limits limits;
    private final Map<@Nullable Object, ObjectPrefix> objects = new LinkedHashMap<>();
    private final Set<ObjectPrefix> changed = new LinkedHashSet<>();
    private final Map<ProcessId, ObjectPrefix> open = new HashMap<>();
    private final InvokedWrites written = new InvokedWrites();
    private long remembered;
    private long cuts;
    private boolean overwhelmed;

    /**
     * Limits on memory.
     *
     * @param cutFrom the number of events from which an object is worth compacting
     * @param remembered the maximum number of events, or elements of their values, over all objects
     */
    record Limits(int cutFrom, long remembered) {
        /** About 400 MB. */
        private static final Limits DEFAULT = new Limits(4_000, 4_000_000);
    }

    private OnlineJudge(PrefixClosedCheckers early, Limits limits) {
        this.early = early;
        this.limits = limits;
    }

    /** Returns empty for a checker that needs a finished history, for example because it uses final reads. */
    public static Optional<OnlineJudge> of(Checker checker) {
        return of(checker, Limits.DEFAULT);
    }

    /** Whether the checker is known to check each key separately, every value being {@code [key v]}. */
    public static boolean judgesKeysApart(Checker checker) {
        return PrefixClosedCheckers.of(checker)
                .filter(PrefixClosedCheckers::keyed)
                .isPresent();
    }

    static Optional<OnlineJudge> of(Checker checker, Limits limits) {
        return PrefixClosedCheckers.of(checker).map(early -> new OnlineJudge(early, limits));
    }

    /**
     * Adds the next client event.
     *
     * @throws dev.faultline.checkers.history.HistoryFormatException when it completes nothing
     */
    public void add(Event event) {
        if (overwhelmed) {
            return;
        }
        ObjectPrefix object = object(event);
        remembered += object.add(early.anyOrder() ? written.explained(event) : event);
        if (event.type() == EventType.OK || event.type() == EventType.FAIL) {
            changed.add(object);
        }
        if (remembered > limits.remembered) {
            shorten();
        }
    }

    /**
     * Finds the event's object. A completion goes to the object of its invocation; if it names another key, the checker
     * deals with that.
     */
    private ObjectPrefix object(Event event) {
        ObjectPrefix pending = event.type() == EventType.INVOKE ? null : open.remove(event.process());
        if (pending != null) {
            return pending;
        }
        ObjectPrefix object = objects.computeIfAbsent(early.key(event.value()), key -> new ObjectPrefix());
        open.put(event.process(), object);
        return object;
    }

    /** Checks the objects that have new events, and returns the first violation as one line. */
    public Optional<String> judge() {
        return judge(0);
    }

    /**
     * Like the other overload, but skips objects that have grown by less than the given fraction since their last
     * check. The total cost of repeated checks then stays within a constant factor of a single check.
     */
    public Optional<String> judge(double growth) {
        List<ObjectPrefix> due =
                changed.stream().filter(object -> object.hasGrownBy(growth)).toList();
        for (ObjectPrefix object : due) {
            changed.remove(object);
            Verdict verdict = early.checker().check(object.history());
            if (verdict instanceof Invalid invalid) {
                return Optional.of(invalid.witness().summary());
            }
            object.markChecked();
            if (verdict instanceof Valid && object.size() >= limits.cutFrom) {
                cut(object);
            }
        }
        return Optional.empty();
    }

    /** Frees memory by compacting the objects, and gives up online checking if that frees too little. */
    private void shorten() {
        objects.values().forEach(this::cut);
        if (remembered > limits.remembered / 2) {
            overwhelmed = true;
            objects.clear();
            changed.clear();
            open.clear();
            written.clear();
            remembered = 0;
        }
    }

    /** Compacts the object only if it has no unchecked results, because discarded events cannot be checked later. */
    private void cut(ObjectPrefix object) {
        if (!changed.contains(object)) {
            long fewer = object.cut(early.cut());
            remembered -= fewer;
            cuts += fewer > 0 ? 1 : 0;
        }
    }

    /** Whether some events have not been checked yet. */
    public boolean isBehind() {
        return overwhelmed || !changed.isEmpty();
    }

    /** The kinds of violation that it can no longer detect, one sentence each. */
    public List<String> forgotten() {
        List<String> notes = new ArrayList<>();
        if (overwhelmed) {
            notes.add("the history is too long to check during the run; it is checked when the run ends");
        } else if (cuts > 0) {
            notes.add("for older operations of unknown outcome, the check no longer detects whether one took"
                    + " effect twice");
        }
        return notes;
    }
}
