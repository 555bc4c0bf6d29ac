package dev.faultline.compose.internal.requests;

import dev.faultline.compose.yaml.WrittenText;
import dev.faultline.harness.secret.Secret;
import dev.faultline.harness.secret.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the secrets of the user's requests out of the Compose file, which refers to them as variables instead. */
public final class SecretVariables {
    /** Stands for the dollar sign of a variable while the other dollar signs are escaped. */
    private static final String DOLLAR = "\uE002";

    private final Map<String, String> environment;
    private final Map<String, String> referenced = new LinkedHashMap<>();
    private final Map<String, String> assigned = new LinkedHashMap<>();
    private final Map<String, String> added = new LinkedHashMap<>();
    private final Set<Map.Entry<String, String>> credentials = new HashSet<>();

    SecretVariables(Map<String, String> environment) {
        this.environment = environment;
    }

    @Nullable
    String lookUp(String name) {
        Secrets.addSetting(name, environment.getOrDefault(name, ""));
        return referenced.computeIfAbsent(name, environment::get);
    }

    /** Notes an assignment of the script. */
    void assigned(String name, String value) {
        if (Secret.isName(name) && Captures.namesIn(value).isEmpty()) {
            assigned.put(name, value);
            Secrets.add(Secret.of(name, value));
        }
    }

    /** Masks the request's secrets in all output. */
    static void mask(RecordedRequest request) {
        SecretVariables found = new SecretVariables(Map.of());
        found.hide(request);
        found.added.forEach((name, value) -> Secrets.add(Secret.of(name, value)));
    }

    /** Notes the value of a field or a header that the server has shown to be a credential. */
    void addCredential(String name, String value) {
        credentials.add(Map.entry(name, value));
        Secrets.add(Secret.of(name, value));
    }

    public boolean isCredential(String name, String value) {
        return credentials.contains(Map.entry(name, value));
    }

    /** A header's value without a scheme such as {@code Bearer}. */
    public static String token(String header) {
        return header.replaceFirst("^[A-Za-z]+ +", "");
    }

    /** Replaces each secret, and each long value from the environment, with a variable. */
    public RecordedRequest hide(RecordedRequest request) {
        return request.withFields(field -> hide(field.name(), field.text(), field.isSecret()))
                .withHeaders(all -> all.replaceAll((name, value) -> {
                    String token = token(value);
                    return value.substring(0, value.length() - token.length())
                            + hide(name, token, RequestField.isSecretName(name));
                }));
    }

    public String hide(String field, String value, boolean secret) {
        if ((secret || isCredential(field, value))
                && !value.isEmpty()
                && Captures.namesIn(value).isEmpty()) {
            return reference(field, value);
        }
        Map<String, String> names = new HashMap<>();
        List.of(assigned, referenced).forEach(all -> all.forEach((name, text) -> names.put(text, name)));
        names.keySet().removeIf(text -> text.length() < Secret.LENGTH_MIN);
        // A value may contain a secret, as a URL with a password does.
        Secret.in(value).stream()
                .map(found -> found.secret().value())
                .filter(text -> Captures.namesIn(text).isEmpty())
                .forEach(text -> names.putIfAbsent(text, field));
        String any = names.keySet().stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return any.isEmpty()
                ? value
                : Pattern.compile(any)
                        .matcher(value)
                        .replaceAll(found -> reference(names.getOrDefault(found.group(), field), found.group()));
    }

    private String reference(String field, String value) {
        String name = Stream.concat(referenced.entrySet().stream(), added.entrySet().stream())
                .filter(variable -> variable.getValue().equals(value))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> add(field, value));
        return DOLLAR + "{" + name + ":?}";
    }

    /** The name must say that it is a secret, so that runs mask its value. */
    private String add(String field, String value) {
        String plain = "TEST_" + field.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
        String base = Secret.isName(plain) ? plain : plain + "_SECRET";
        String name = base;
        for (int i = 2;
                added.containsKey(name)
                        || !environment.getOrDefault(name, value).equals(value);
                i++) {
            name = base.replaceFirst("_", i + "_");
        }
        added.put(name, value);
        return name;
    }

    /** The text as a Compose file must have it. */
    public static String escaped(String text) {
        return text.replaceAll("\\$(?![.\\[])", "\\$\\$").replace(DOLLAR, "$");
    }

    /** A section for the console. Variables, placeholders and the places that they capture are no secrets. */
    public static String masked(String section) {
        Predicate<Secret> refers =
                secret -> secret.value().matches("(?s)\\$.*|(" + WriteVariation.PREFIX + ")?\\{\\w+}")
                        || (secret.value().matches("(/|jq: ).*") && section.contains("{" + secret.name() + "}"));
        return Secrets.mask(
                section,
                Secret.in(section).stream()
                        .filter(found -> !refers.test(found.secret()))
                        .toList());
    }

    /** The variables that the section needs and that are not set yet. */
    public List<String> unset() {
        return added.keySet().stream()
                .filter(name -> !environment.containsKey(name))
                .toList();
    }

    /** Appends them to an env file. Only its owner can read a new one. */
    public void saveTo(Path file) throws IOException {
        if (!Files.exists(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        WrittenText.append(
                file,
                file.toString(),
                unset().stream()
                        .map(name ->
                                name + "=\"" + added.getOrDefault(name, "").replaceAll("[\\\\\"$]", "\\\\$0") + "\"\n")
                        .collect(Collectors.joining("", "\n", "")));
    }
}
