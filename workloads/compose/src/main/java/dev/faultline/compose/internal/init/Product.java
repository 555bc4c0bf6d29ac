package dev.faultline.compose.internal.init;

import dev.faultline.harness.option.Words;
import dev.faultline.harness.plugin.internal.Plugins;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * What is known of a product, or of one role in it. This module's {@code META-INF/faultline/init.properties} explains
 * each setting.
 */
record Product(String word, Map<String, String> settings) {
    private static final List<String> NUMBERS = List.of("port", "peer-port", "rank");
    private static final List<String> PATTERNS = List.of("names", "when", "port-from", "cluster-from", "caveat-when");
    private static final List<String> TEXTS = List.of(
            "client",
            "options",
            "leader",
            "quorum",
            "calls",
            "role-of",
            "balancer",
            "caveat",
            "fails-over-with",
            "sharded-with");
    private static final List<String> SETTINGS =
            Stream.of(NUMBERS, PATTERNS, TEXTS).flatMap(List::stream).toList();

    /** A service with such a name uses the product that the rest of its name mentions. */
    private static final Pattern APPLICATION =
            Pattern.compile("(?<![a-z])(?:app|web|api|backend|frontend|producer|consumer)(?![a-z])");

    /**
     * The products that modules and plug-ins describe, by rank.
     *
     * @throws IllegalArgumentException in one line that names the file and the key
     */
    static List<Product> onClassPath() {
        List<Product> products = new ArrayList<>();
        Plugins.files("init.properties").forEach((location, text) -> {
            try {
                products.addAll(parse(text));
            } catch (IOException | IllegalArgumentException e) {
                throw new IllegalArgumentException(location + ": " + e.getMessage(), e);
            }
        });
        products.sort(Comparator.comparingInt(Product::rank).thenComparing(Product::toString));
        return products;
    }

    private static List<Product> parse(String text) throws IOException {
        Properties file = new Properties();
        file.load(new StringReader(text));
        Map<String, Map<String, String>> words = new TreeMap<>();
        for (String key : new TreeSet<>(file.stringPropertyNames())) {
            int dot = key.lastIndexOf('.');
            String setting = key.substring(dot + 1);
            if (dot < 1 || !SETTINGS.contains(setting)) {
                throw new IllegalArgumentException(key + ": must be WORD.SETTING, with a setting of " + SETTINGS);
            }
            words.computeIfAbsent(key.substring(0, dot), word -> new TreeMap<>())
                    .put(setting, file.getProperty(key).strip());
        }
        List<Product> products = new ArrayList<>();
        words.forEach((word, settings) -> products.add(new Product(word, settings)));
        products.forEach(Product::validate);
        return products;
    }

    private void validate() {
        for (String key : NUMBERS) {
            String value = settings.getOrDefault(key, key.equals("port") ? "" : "0");
            if (!value.matches("\\d{1,5}")) {
                throw new IllegalArgumentException(
                        word + "." + key + ": must be a whole number, not \"" + value + "\"");
            }
        }
        for (String key : PATTERNS) {
            try {
                if (patterns(key).anyMatch(pattern -> pattern.matcher("").groupCount() == 0 && key.endsWith("-from"))) {
                    throw new IllegalArgumentException(word + "." + key + ": must have a group in parentheses");
                }
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        word + "." + key + ": must be a regular expression: " + e.getDescription(), e);
            }
        }
    }

    /** One image can hold several products, so the service's own name counts first, unless the image is a balancer. */
    static Optional<Product> of(Clues service, List<Product> products) {
        String name = service.name().toLowerCase(Locale.ROOT);
        Optional<Product> byImage = named(service.image(), products);
        Optional<Product> byName = named(name, products)
                .filter(product ->
                        product.isBalancer() || !APPLICATION.matcher(name).find());
        return byImage.filter(Product::isBalancer)
                .or(() -> byName)
                .or(() -> byImage)
                .map(product -> products.stream()
                        .filter(role -> role.words("role-of").contains(product.word()))
                        .filter(role -> role.patterns("when").anyMatch(service::says))
                        .findFirst()
                        .orElse(product));
    }

    private static Optional<Product> named(String name, List<Product> products) {
        return products.stream()
                .filter(product -> product.get("names").isPresent()
                        ? product.patterns("names")
                                .anyMatch(pattern -> pattern.matcher(name).find())
                        : name.contains(product.word()))
                .findFirst();
    }

    Optional<String> get(String setting) {
        return Optional.ofNullable(settings.get(setting));
    }

    List<String> words(String setting) {
        return Words.list(settings.getOrDefault(setting, ""));
    }

    Stream<Pattern> patterns(String setting) {
        return get(setting).stream()
                .flatMap(Pattern.compile(" +")::splitAsStream)
                .map(pattern -> Pattern.compile(pattern, Pattern.MULTILINE));
    }

    int port() {
        return Integer.parseInt(settings.getOrDefault("port", "0"));
    }

    int rank() {
        return Integer.parseInt(settings.getOrDefault("rank", "0"));
    }

    boolean isBalancer() {
        return "yes".equals(settings.get("balancer"));
    }
}
