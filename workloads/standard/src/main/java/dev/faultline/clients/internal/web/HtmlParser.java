package dev.faultline.clients.internal.web;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the elements of a web page in linear time, and accepts any text. It follows the HTML standard for comments,
 * scripts, attributes, void elements and the end tags that lists and tables may omit, but does not repair misnested
 * tags. The JDK's parser knows only HTML 3.2.
 */
public final class HtmlParser {
    private static final int DEPTH_MAX = 256;

    private static final Pattern TAG = Pattern.compile("<(/?)([A-Za-z][^\\s/>]*+)");
    private static final Pattern ATTRIBUTE =
            Pattern.compile("[\\s/]*+([^\\s/>][^\\s/>=]*+)(?:\\s*+=\\s*+(?:\"([^\"]*+)\"?|'([^']*+)'?|([^\\s>]*+)))?");
    private static final Pattern ENTITY = Pattern.compile("&(?:#(\\d{1,7})|#[xX](\\p{XDigit}{1,6})|(\\w{2,8}));");
    private static final Map<String, String> ENTITIES = Map.of(
            "amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'", "nbsp", " ", "raquo", "»", "rsaquo", "›");

    private static final Set<String> VOID = Set.of(
            "area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr");
    private static final Set<String> CODE = Set.of("script", "style");
    private static final Set<String> PLAIN_TEXT = Set.of("title", "textarea");

    /** The open elements that a start tag ends. */
    private static final Map<String, Set<String>> ENDS = Map.of(
            "li", Set.of("li", "p"),
            "dt", Set.of("dt", "dd", "p"),
            "dd", Set.of("dt", "dd", "p"),
            "td", Set.of("td", "th", "p"),
            "th", Set.of("td", "th", "p"),
            "tr", Set.of("tr", "td", "th", "p"),
            "tbody", Set.of("thead", "tbody", "tr", "td", "th", "p"),
            "option", Set.of("option"),
            "p", Set.of("p"));

    private final String html;
    private final StringBuilder text = new StringBuilder();
    private final List<HtmlElement> elements = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private final Deque<HtmlElement> open = new ArrayDeque<>();
    private int at;

    private HtmlParser(String html) {
        this.html = html;
    }

    /** All elements, in the order of their start tags. */
    public static List<HtmlElement> parse(String html) {
        return new HtmlParser(html).read();
    }

    /** The texts between the tags, which a reader of the page sees. */
    public static Stream<String> textsOf(String html) {
        HtmlParser parser = new HtmlParser(html);
        parser.read();
        return parser.texts.stream();
    }

    private List<HtmlElement> read() {
        Matcher tag = TAG.matcher(html);
        while (at < html.length()) {
            if (html.startsWith("<!--", at)) {
                skipPast("-->");
            } else if (html.startsWith("<!", at) || html.startsWith("<?", at)) {
                skipPast(">");
            } else if (tag.region(at, html.length()).lookingAt()) {
                at = tag.end();
                tag(tag.group(2).toLowerCase(Locale.ROOT), tag.group(1).isEmpty());
            } else {
                int next = html.indexOf('<', at + 1);
                takeText(next < 0 ? html.length() : next);
            }
        }
        open.forEach(HtmlElement::close);
        return elements;
    }

    private void tag(String name, boolean starts) {
        Map<String, String> attributes = attributes();
        boolean selfClosing = html.startsWith("/>", at) || html.startsWith(" />", at);
        skipPast(">");
        text.append(' ');
        if (!starts) {
            end(name);
            return;
        }
        while (!open.isEmpty()
                && ENDS.getOrDefault(name, Set.of()).contains(open.element().tag())) {
            open.pop().close();
        }
        HtmlElement element = new HtmlElement(name, attributes, open.peek(), text);
        elements.add(element);
        if (selfClosing || VOID.contains(name)) {
            return;
        }
        if (CODE.contains(name)) {
            at = endTag(name);
        } else if (PLAIN_TEXT.contains(name)) {
            takeText(endTag(name));
            element.close();
        } else if (open.size() < DEPTH_MAX) {
            open.push(element);
        }
    }

    private void end(String name) {
        if (open.stream().anyMatch(element -> element.tag().equals(name))) {
            HtmlElement closed;
            do {
                closed = open.pop();
                closed.close();
            } while (!closed.tag().equals(name));
        }
    }

    private Map<String, String> attributes() {
        Map<String, String> all = new HashMap<>();
        Matcher attribute = ATTRIBUTE.matcher(html);
        for (; attribute.region(at, html.length()).lookingAt(); at = attribute.end()) {
            String value = Objects.toString(attribute.group(2), "")
                    + Objects.toString(attribute.group(3), "")
                    + Objects.toString(attribute.group(4), "");
            all.putIfAbsent(attribute.group(1).toLowerCase(Locale.ROOT), decoded(value));
        }
        return all;
    }

    private int endTag(String name) {
        Matcher end = Pattern.compile("(?i)</" + name + "[\\s/>]").matcher(html);
        return end.find(at) ? end.start() : html.length();
    }

    private void takeText(int end) {
        String part = decoded(html.substring(at, end));
        texts.add(part);
        text.append(part);
        at = end;
    }

    private void skipPast(String mark) {
        int found = html.indexOf(mark, at);
        at = found < 0 ? html.length() : found + mark.length();
    }

    private static String decoded(String text) {
        return text.indexOf('&') < 0
                ? text
                : ENTITY.matcher(text).replaceAll(entity -> Matcher.quoteReplacement(character(entity)));
    }

    private static String character(MatchResult entity) {
        if (entity.group(3) != null) {
            return ENTITIES.getOrDefault(entity.group(3), entity.group());
        }
        int code = entity.group(1) != null ? Integer.parseInt(entity.group(1)) : Integer.parseInt(entity.group(2), 16);
        return Character.isValidCodePoint(code) ? Character.toString(code) : "\uFFFD";
    }
}
