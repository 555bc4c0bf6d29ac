package dev.faultline.checkers.online;

import dev.faultline.checkers.history.Event;
import java.util.List;

/**
 * Compacts a valid prefix of one object's history. A cut is sound if every continuation that is invalid after the
 * compacted prefix is also invalid after the full prefix.
 */
@FunctionalInterface
interface PrefixCompactor {
    /** Keeps every event, for checkers that need the whole prefix. */
    PrefixCompactor NONE = past -> past;

    /** Returns a shorter list of events that replaces the prefix, or the prefix itself. */
    List<Event> left(List<Event> past);
}
