package dev.faultline.checkers.journey;

import dev.faultline.checkers.journey.JourneyReplay.Exchange;
import dev.faultline.checkers.journey.JourneyRequest.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells when a row may be missing from a reply only because newer rows have pushed it to another page.
 *
 * <p>No reply says how many rows fit on a page. So a list has room only if a replay without a fault has seen it longer, and it still
 * shows an older replay's row. A list without room can hide a replay's row only once another replay has written something.
 */
public final class FullPages {
    private record Place(int step, String path) {}

    /** The most rows that a list has shown, and the healthy replays that saw so many. */
    private record Longest(int rows, Set<Integer> replays) {
        static final Longest NONE = new Longest(0, Set.of());
    }

    private final JourneyOutline outline;
    private final Map<Place, Longest> longest = new HashMap<>();

    FullPages(JourneyOutline outline) {
        this.outline = outline;
    }

    /** Notes the lists that a replay without a fault has seen. */
    void add(Exchange exchange) {
        for (SharedList list : exchange.reply().lists()) {
            Longest most = longest.merge(
                    placeOf(exchange, list),
                    new Longest(list.rows(), new HashSet<>()),
                    (earlier, now) -> now.rows > earlier.rows ? now : earlier);
            if (most.rows == list.rows() && exchange.request().role() == Role.HEALTHY) {
                most.replays.add(exchange.request().journey());
            }
        }
    }

    private Place placeOf(Exchange exchange, SharedList list) {
        return new Place(outline.at(exchange.request().position()).number(), list.path());
    }

    private Longest longestOf(Exchange exchange, SharedList list) {
        return longest.getOrDefault(placeOf(exchange, list), Longest.NONE);
    }

    /** Whether a list of this reply has the length at which healthy replays have stopped making it longer. */
    public boolean hasFullPage(Exchange exchange) {
        return exchange.reply().lists().stream().anyMatch(list -> {
            Longest most = longestOf(exchange, list);
            return list.rows() == most.rows && most.replays.size() > 1;
        });
    }

    /** The lists of this reply from which other replays may have pushed its own rows. */
    List<SharedList> crowded(Exchange exchange) {
        return exchange.reply().lists().stream()
                .filter(list -> !exchange.alone())
                .filter(list -> !list.hasOlderRows() || list.rows() >= longestOf(exchange, list).rows)
                .toList();
    }

    /**
     * The differences of a reply that no full page explains. Ask once later replays have had the chance to make its lists longer. Older
     * rows are no sign of room here, because a deployment may have lost them all.
     */
    public List<ExpectedReply.Difference> unexplained(
            int position, JourneyReply reply, List<ExpectedReply.Difference> differences) {
        int step = outline.at(position).number();
        List<SharedList> hiding = reply.lists().stream()
                .filter(list -> list.rows() >= longest.getOrDefault(new Place(step, list.path()), Longest.NONE).rows)
                .filter(list -> differences.stream().anyMatch(one -> list.has(one.field()) && one.isLoss()))
                .toList();
        return differences.stream()
                .filter(one -> hiding.stream().noneMatch(list -> list.has(one.field())))
                .toList();
    }

    /** Whether this reply lacks something that the other one has, and a full page may be the reason. */
    boolean mayHide(Exchange exchange, Map<String, String> other) {
        Map<String, String> shown = exchange.reply().fields();
        return crowded(exchange).stream()
                .anyMatch(list -> other.entrySet().stream()
                        .filter(field -> list.has(field.getKey()))
                        .map(field -> new ExpectedReply.Difference(
                                field.getKey(),
                                field.getValue(),
                                shown.getOrDefault(field.getKey(), ExpectedReply.ABSENT)))
                        .anyMatch(ExpectedReply.Difference::isLoss));
    }

    /**
     * Those attempts at a read from which a full page has hidden nothing. A row that is gone proves no loss there, and it does not prove
     * either that a duplicate was removed.
     *
     * @param right the replies that would be right
     */
    List<Exchange> clear(List<Exchange> attempts, List<ExpectedReply> right) {
        List<Exchange> clear = new ArrayList<>();
        Optional<Exchange> early = Optional.empty();
        for (Exchange attempt : attempts) {
            if (crowded(attempt).isEmpty() || !isObscured(attempt, early, right)) {
                clear.add(attempt);
                early = attempt.isEarly() ? Optional.of(attempt) : early;
            }
        }
        return clear;
    }

    /** A reply that was right is requested again only to find repeated work, which a full page may still show. */
    private boolean isObscured(Exchange attempt, Optional<Exchange> early, List<ExpectedReply> right) {
        Optional<JourneyReply> before = early.map(Exchange::reply);
        if (before.filter(reply -> right.stream().anyMatch(one -> one.matches(reply)))
                .isPresent()) {
            return false;
        }
        return before.filter(reply -> mayHide(attempt, reply.fields())).isPresent()
                || (!right.isEmpty() && right.stream().allMatch(one -> mayHide(attempt, one.fields())));
    }
}
