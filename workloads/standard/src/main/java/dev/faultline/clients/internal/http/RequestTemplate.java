package dev.faultline.clients.internal.http;

import dev.faultline.clients.internal.http.Template.Escape;
import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declared request of one operation: {@code METHOD PATH [BODY]}, with headers and form fields.
 *
 * @param placeholders the names of those that occur anywhere in the request
 */
record RequestTemplate(
        String method,
        Template target,
        Map<String, Template> headers,
        Optional<Template> body,
        Set<String> placeholders) {
    private static final Pattern LINE = Pattern.compile("(?s)([A-Z]+)\\s+(/\\S*)(?:\\s+(.+))?");
    private static final String TYPE = "Content-Type";
    private static final String FORM = "application/x-www-form-urlencoded";

    private static final Pattern PARAMETER_WITH_GAP = Pattern.compile("(?<=[?&]|^)[^=&?]+=\\x00(?:&|$)");
    private static final String MEMBER = "\"[^\"]*\"\\s*:\\s*(?:\\x00null|\"\\x00\")";
    private static final Pattern MEMBER_WITH_GAP = Pattern.compile(",\\s*" + MEMBER);
    private static final Pattern FIRST_MEMBER_WITH_GAP = Pattern.compile(MEMBER + "\\s*,?\\s*");

    private RequestTemplate(String method, Template target, Map<String, Template> headers, Optional<Template> body) {
        this(
                method,
                target,
                headers,
                body,
                Stream.of(Stream.of(target), headers.values().stream(), body.stream())
                        .flatMap(templates -> templates)
                        .flatMap(template -> template.names().stream())
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /**
     * @param shared the whole {@code client} setting, whose headers apply to every operation
     * @param allowed the names of the placeholders that the operation offers
     */
    static RequestTemplate of(DeclarationNode operation, DeclarationNode shared, Collection<String> allowed) {
        DeclarationNode request = operation.isMapping() ? operation.need("request") : operation;
        Matcher line = LINE.matcher(request.text().strip());
        if (!line.matches()) {
            throw request.wrong("must have the form METHOD /PATH, optionally followed by a body, as in"
                    + " PUT /items/{key} {value}; not \"" + request.text() + "\"");
        }
        Map<String, Template> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Stream.of(shared, operation)
                .flatMap(part -> part.get("headers").stream())
                .flatMap(all -> all.entries().stream())
                .forEach(header -> headers.put(header.name(), header(header, allowed)));
        Optional<DeclarationNode> form = operation.get("form");
        Optional<String> text = Optional.ofNullable(line.group(3));
        if (form.isPresent() && text.isPresent()) {
            throw form.get().wrong("cannot be combined with a body in the request");
        }
        Optional<String> content = form.map(RequestTemplate::form).or(() -> text);
        maskSecrets(line.group(2) + " " + content.orElse(""), allowed);
        content.ifPresent(given -> headers.putIfAbsent(
                TYPE, Template.of(form.isPresent() ? FORM : type(given), Escape.HEADER, List.of())));
        return new RequestTemplate(
                line.group(1),
                request.parse(whole -> Template.of(line.group(2), Escape.URL, allowed)),
                headers,
                content.map(given -> form.isPresent()
                        ? request.parse(whole -> Template.of(given, Escape.URL, allowed))
                        : request.parse(whole -> body(given, headers, allowed))));
    }

    /** Messages and logs quote requests. */
    private static void maskSecrets(String request, Collection<String> allowed) {
        Secret.in(request).stream()
                .map(Secret.Found::secret)
                .filter(secret -> Template.PLACEHOLDER
                        .matcher(secret.value())
                        .results()
                        .noneMatch(found -> Template.isPlaceholder(found.group(1), allowed)))
                .forEach(Secrets::add);
    }

    private static Template header(DeclarationNode header, Collection<String> allowed) {
        if (!header.name().matches("[\\w!#$%&'*+.^`|~-]+")) {
            throw header.wrong("is not a valid name for a header");
        }
        if (header.name().matches("(?i)content-length|transfer-encoding")) {
            throw header.wrong("is set by Faultline; remove it");
        }
        Template template = header.parse(text -> Template.of(text, Escape.HEADER, allowed));
        if (Secret.isName(header.name()) && template.names().isEmpty()) {
            // A server may repeat the token without its scheme, such as Bearer.
            Secrets.add(Secret.of(header.name(), header.text().replaceFirst("^[A-Za-z]+ +", "")));
        }
        return template;
    }

    private static String form(DeclarationNode fields) {
        return fields.entries().stream()
                .map(field -> Template.formField(field.name()) + "=" + Template.formField(field.text()))
                .collect(Collectors.joining("&"));
    }

    private static String type(String body) {
        boolean json = body.equals("{balances}")
                || (body.matches("(?s)[{\\[].*")
                        && !Template.PLACEHOLDER.matcher(body).lookingAt());
        return json ? "application/json" : "text/plain; charset=utf-8";
    }

    private static Template body(String text, Map<String, Template> headers, Collection<String> allowed) {
        String type = Optional.ofNullable(headers.get(TYPE))
                .map(header -> header.literals().get(0).toLowerCase(Locale.ROOT))
                .orElse("");
        if (!type.matches("[^;]*[/+]json\\s*(;.*)?")) {
            return Template.of(text, type.startsWith(FORM) ? Escape.URL : Escape.TEXT, allowed);
        }
        Template json = Template.of(text, Escape.JSON, allowed);
        if (Reply.parsed(json.fill(allowed.stream().collect(Collectors.toMap(name -> name, name -> 1L))))
                .isEmpty()) {
            throw new IllegalArgumentException(
                    "the body is not valid JSON: " + text + " (for another format, set the header Content-Type)");
        }
        return json;
    }

    boolean uses(String placeholder) {
        return placeholders.contains(placeholder);
    }

    /** Leaves out each header, query parameter, form field and JSON member whose value is {@link Template#MISSING}. */
    Request fill(Map<String, ?> values) {
        Map<String, String> filled = new LinkedHashMap<>();
        headers.forEach((name, template) -> filled.put(name, template.fill(values)));
        filled.values().removeIf(value -> value.contains(Template.GAP));
        return new Request(
                method,
                withoutGaps(target, withoutEmptyCursor(values)),
                filled,
                body.map(template -> withoutGaps(template, values)).orElse(null));
    }

    /** The first cursor is an empty string by default, which a URL leaves out. */
    private static Map<String, ?> withoutEmptyCursor(Map<String, ?> values) {
        if (!"".equals(values.get(PagedReader.CURSOR))) {
            return values;
        }
        Map<String, Object> without = new LinkedHashMap<>(values);
        without.put(PagedReader.CURSOR, Template.MISSING);
        return without;
    }

    private static String withoutGaps(Template template, Map<String, ?> values) {
        String text = template.fill(values);
        if (!text.contains(Template.GAP)) {
            return text;
        }
        if (template.escapes().contains(Escape.URL)) {
            text = PARAMETER_WITH_GAP.matcher(text).replaceAll("").replaceFirst("[?&]$", "");
        } else {
            text = FIRST_MEMBER_WITH_GAP
                    .matcher(MEMBER_WITH_GAP.matcher(text).replaceAll(""))
                    .replaceAll("");
        }
        return text.replace(Template.GAP, "");
    }
}
