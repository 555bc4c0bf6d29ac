package dev.faultline.clients.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a set that may come in pages. An incomplete read would look like lost writes, so a read succeeds only if every
 * page does and the last page is recognizably the last.
 *
 * @param place where a page has its cursor or the URL of the next page
 * @param last marks the last page, in addition to the usual sign of each style
 */
record Pages(Style style, Selector place, List<Condition> last) {
    static final String CURSOR = "cursor";
    static final String OFFSET = "offset";

    private static final Pattern NEXT_LINK = Pattern.compile(
            "(?i)<([^>]*)>[^<]*?;\\s*rel\\s*=\\s*(?:\"(?:[^\"]*\\s)?next(?:\\s[^\"]*)?\"|next(?![\\w-]))");

    private static final Pattern NUMBER = Pattern.compile("(?<=^|[=/:])\\d{1,18}(?=$|[&/#])");

    enum Style {
        SINGLE,
        LINK_HEADER,
        LINK_IN_BODY,
        CURSOR,
        OFFSET
    }

    /** Sends the request for a page after the first, and returns its reply if that is ok. */
    interface Source {
        Reply page(Request request) throws Exception;
    }

    static Pages of(Declared operation, RequestTemplate request) {
        Optional<Declared> next = operation.get("next");
        Optional<Selector> cursor = Results.selector(operation, CURSOR);
        List<Condition> last = operation.get("last").stream()
                .flatMap(all -> all.each().stream())
                .map(condition -> condition.parse(Condition::of))
                .toList();
        if (cursor.isPresent() != request.uses(CURSOR)) {
            throw operation.wrong("pages with a cursor need both {cursor} in the request and the setting cursor, which"
                    + " says where a reply has the next cursor");
        }
        if ((next.isPresent() ? 1 : 0) + (cursor.isPresent() ? 1 : 0) + (request.uses(OFFSET) ? 1 : 0) > 1) {
            throw operation.wrong("use only one of next, cursor and {offset}");
        }
        if (next.isPresent()) {
            return next.get().text().equals("link")
                    ? new Pages(Style.LINK_HEADER, Selector.WHOLE, last)
                    : new Pages(Style.LINK_IN_BODY, next.get().parse(Selector::of), last);
        }
        Style style = cursor.isPresent() ? Style.CURSOR : request.uses(OFFSET) ? Style.OFFSET : Style.SINGLE;
        return new Pages(style, cursor.orElse(Selector.WHOLE), last);
    }

    /**
     * The elements of all pages, with their duplicates.
     *
     * <p>If pages are addressed by position, an element that is inserted before the current position pushes one that
     * was already read onto the next page. The read then misses the inserted element. So each added element that the
     * read lacks can explain one repetition across pages, and any more show a duplicate.
     *
     * @param values the placeholders of the first request
     * @param first the reply to that request
     * @param added the elements whose add has taken effect or still may
     */
    List<Long> read(Endpoint endpoint, Map<String, Object> values, Reply first, Set<Object> added, Source source)
            throws Exception {
        Map<String, Object> position = new HashMap<>(values);
        Request request = endpoint.request(position);
        Set<Request> sent = new HashSet<>(Set.of(request));
        List<Long> all = new ArrayList<>();
        List<Long> unrepeated = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        List<Long> previous = List.of();
        boolean byPosition = true;
        for (Reply reply = first; ; reply = source.page(request)) {
            List<Long> page = endpoint.results().elements(reply);
            all.addAll(page);
            page.stream().filter(element -> !seen.contains(element)).forEach(unrepeated::add);
            seen.addAll(page);
            int repetitions = all.size() - unrepeated.size();
            if (isLast(reply, page)) {
                return byPosition && canShift(repetitions, added, seen) ? unrepeated : all;
            }
            if (style == Style.CURSOR || style == Style.OFFSET) {
                position.put(OFFSET, (long) all.size());
                position.put(CURSOR, style == Style.CURSOR ? pointer(reply) : "");
                request = endpoint.request(position);
            } else {
                request = request.to(resolve(request.target(), pointer(reply)));
            }
            byPosition &= style == Style.OFFSET || isPosition(pointer(reply), sent.size(), all.size());
            boolean stuck = !page.isEmpty() && page.equals(previous) && !canShift(repetitions, added, seen);
            if (!sent.add(request) || stuck) {
                throw new UnusableReply("the pages repeat: after " + unrepeated.size() + " elements, the server"
                        + " returned or pointed to a page that was already read");
            }
            previous = page;
        }
    }

    private static boolean canShift(int repetitions, Set<Object> added, Set<Long> seen) {
        return repetitions == 0
                || added.stream().filter(element -> !seen.contains(element)).count() >= repetitions;
    }

    /** Whether a cursor or link has the number of the next page or element, counted from 0 or from 1. */
    private static boolean isPosition(String pointer, long pages, long elements) {
        return NUMBER.matcher(pointer)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .anyMatch(number ->
                        number == pages || number == pages + 1 || number == elements || number == elements + 1);
    }

    private boolean isLast(Reply reply, List<Long> page) throws UnusableReply {
        if (!last.isEmpty() && last.stream().anyMatch(condition -> condition.test(reply) == Condition.Truth.TRUE)) {
            return true;
        }
        if (style == Style.SINGLE && (!last.isEmpty() || !link(reply).isEmpty())) {
            throw new UnusableReply(
                    "the reply is only the first page; set next: link, or another way to the next page");
        }
        boolean ended = style == Style.SINGLE
                || (style == Style.OFFSET ? page.isEmpty() : pointer(reply).isEmpty());
        if (ended && !last.isEmpty()) {
            throw new UnusableReply("last: the pages ended, but the final one does not meet this condition: " + reply);
        }
        return ended;
    }

    /** The cursor or the link that leads to the next page; empty on the last page. */
    private String pointer(Reply reply) throws UnusableReply {
        if (style == Style.LINK_HEADER) {
            return link(reply);
        }
        JsonNode found = place.find(reply.content())
                .filter(node -> node.isNull() || node.isTextual() || node.isIntegralNumber())
                .orElseThrow(() -> new UnusableReply("there is no cursor or link at " + place.text() + " in " + reply
                        + " (if the last page omits it, set last: no " + place.text() + ")"));
        return found.isNull() ? "" : found.asText();
    }

    private static String link(Reply reply) {
        return reply.header("link").stream()
                .flatMap(header -> NEXT_LINK.matcher(header).results())
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    /**
     * The path and query of a link. Its host is ignored: behind a balancer it is often an internal name, and the
     * request's tokens must not go to another server.
     */
    private static String resolve(String current, String link) {
        String target =
                Template.legalInUrl(link.replaceFirst("^(\\w+:)?//[^/?]*", "").replaceFirst("#.*", ""));
        String path = current.replaceFirst("\\?.*", "");
        if (target.startsWith("/") || target.startsWith("?")) {
            return target.startsWith("/") ? target : path + target;
        }
        return URI.create(path).resolve("./" + target).toString();
    }
}
