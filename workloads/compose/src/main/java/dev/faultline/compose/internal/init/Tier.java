package dev.faultline.compose.internal.init;

import dev.faultline.compose.internal.MountPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Services that seem to do the same job, and so become one group. */
final class Tier {
    private static final Pattern DATA = Pattern.compile(".*(data|/lib/|/db|bitnami|storage).*");
    private static final Pattern NO_DATA = Pattern.compile(".*(/docker-entrypoint|conf|certs?|ssl|logs?|backup"
            + "|init|scripts?|plugins|user_files|/tmp|/etc(/|$)|\\.sock).*");

    /** Empty for an application, or for a product that is not known. */
    final Optional<Product> product;

    final List<Clues> members = new ArrayList<>();
    final Set<Tier> calls = new LinkedHashSet<>();
    private final String cluster;

    private Tier(Optional<Product> product, String cluster) {
        this.product = product;
        this.cluster = cluster;
    }

    /** Sorts services into tiers, in the order of the file. */
    static List<Tier> of(List<Clues> services, List<Product> products) {
        List<Optional<Product>> kinds =
                services.stream().map(service -> Product.of(service, products)).toList();
        List<Tier> tiers = new ArrayList<>();
        for (Clues service : services) {
            Optional<Product> product = kinds.get(services.indexOf(service));
            List<Clues> alike = services.stream()
                    .filter(other -> kinds.get(services.indexOf(other)).equals(product))
                    .toList();
            String cluster =
                    product.map(known -> cluster(known, service, alike)).orElse("");
            Tier tier = tiers.stream()
                    .filter(old -> old.product.equals(product) && old.cluster.equals(cluster))
                    .filter(old -> old.isStore() || areReplicas(old.first(), service))
                    .findFirst()
                    .orElseGet(() -> new Tier(product, cluster));
            if (tier.members.isEmpty()) {
                tiers.add(tier);
            }
            tier.members.add(service);
        }
        return tiers;
    }

    /** A service that does not name its cluster joins that of the service with the most similar name. */
    private static String cluster(Product product, Clues service, List<Clues> alike) {
        return alike.stream()
                .sorted(Comparator.comparingInt(other -> other.equals(service)
                        ? Integer.MIN_VALUE
                        : -Arrays.mismatch(
                                other.name().toCharArray(), service.name().toCharArray())))
                .flatMap(other -> product.patterns("cluster-from").flatMap(pattern -> other.find(pattern).stream()))
                .findFirst()
                .orElse("");
    }

    private static boolean areReplicas(Clues one, Clues other) {
        boolean sameSource = one.image().equals(other.image())
                && ConfigFiles.context(one.service().at())
                        .equals(ConfigFiles.context(other.service().at()));
        boolean sameStart = one.ports().equals(other.ports())
                && one.command().replaceAll("\\d", "").equals(other.command().replaceAll("\\d", ""));
        return stem(one.name()).equals(stem(other.name()))
                ? one.image().equals(other.image())
                : sameSource && sameStart;
    }

    private static String stem(String name) {
        return name.replaceFirst("[-_.]?\\d+$|[-_.][a-z]$", "");
    }

    Clues first() {
        return members.get(0);
    }

    /** The name of its only service, or what the names of its services have in common. */
    String name() {
        if (members.size() == 1) {
            return first().name();
        }
        String common = first().name();
        for (Clues member : members) {
            while (!stem(member.name()).startsWith(common)) {
                common = common.substring(0, common.length() - 1);
            }
        }
        common = common.replaceFirst("[-_.0]+$", "").toLowerCase(Locale.ROOT);
        return common.length() > 1 ? common : product.map(Product::word).orElse("app");
    }

    int containers() {
        return members.stream().mapToInt(member -> member.service().replicas()).sum();
    }

    boolean isBalancer() {
        return product.filter(Product::isBalancer).isPresent();
    }

    /** Whether it is a known database, broker or coordinator. */
    boolean isStore() {
        return product.isPresent() && !isBalancer();
    }

    Optional<String> setting(String key) {
        return product.flatMap(known -> known.get(key));
    }

    List<String> words(String key) {
        return product.map(known -> known.words(key)).orElse(List.of());
    }

    Stream<Pattern> patterns(String key) {
        return product.stream().flatMap(known -> known.patterns(key));
    }

    /** This tier and all that it calls, directly or not, with callers first. */
    Set<Tier> reach() {
        List<Tier> found = new ArrayList<>(List.of(this));
        for (int i = 0; i < found.size(); i++) {
            found.get(i).calls.stream()
                    .filter(called -> !found.contains(called))
                    .toList()
                    .forEach(found::add);
        }
        return new LinkedHashSet<>(found);
    }

    /** Adds a call, unless it would close a cycle. */
    void call(Tier other) {
        if (!other.reach().contains(this)) {
            calls.add(other);
        }
    }

    boolean refersTo(Tier other) {
        return members.stream().anyMatch(member -> other.members.stream().anyMatch(member::refersTo));
    }

    /** The directory in which all members keep data, if there is exactly one. */
    Optional<String> data() {
        List<String> common = new ArrayList<>(folders(first()));
        members.forEach(member -> common.retainAll(folders(member)));
        return common.size() == 1 && !isBalancer() ? Optional.of(common.get(0)) : Optional.empty();
    }

    private static List<String> folders(Clues member) {
        return ConfigFiles.mounts(member.service().at()).stream()
                .filter(point -> !point.readOnly() && !point.kind().equals("tmpfs"))
                .map(MountPoint::target)
                .filter(target -> DATA.matcher(target).matches()
                        && !NO_DATA.matcher(target).matches()
                        && !target.matches(".*\\.[a-z]+"))
                .toList();
    }
}
