package dev.faultline.compose;

import dev.faultline.compose.internal.Dependency;
import dev.faultline.compose.internal.MountPoint;
import dev.faultline.compose.internal.Service;
import dev.faultline.compose.yaml.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a Compose file seems to be: which of its services are the system that is tested, and how it is reached. Most have one product on
 * several nodes, and tools beside it.
 *
 * @param product empty where it is not known
 * @param nodes at least one
 * @param port that clients dial; empty where nobody tells
 */
record Guess(Optional<Product> product, List<Service> nodes, Optional<Integer> port) {
    private static final Pattern DATA = Pattern.compile(".*(data|/lib/|/db|bitnami|storage).*");
    private static final Pattern NO_DATA = Pattern.compile(
            ".*(/docker-entrypoint|conf|certs?|ssl|logs?|backup|init|scripts?|plugins|user_files|/tmp|/etc(/|$)|\\.sock).*");

    static Guess of(List<Service> services) {
        List<Product> products = Product.onClassPath();
        Set<String> awaited = services.stream()
                .flatMap(service -> service.needs().stream())
                .filter(need -> need.condition().equals(Dependency.COMPLETED))
                .map(Dependency::service)
                .collect(Collectors.toSet());
        List<Service> lasting = services.stream()
                .filter(service -> service.replicas() > 0 && !awaited.contains(service.name()))
                .filter(service -> !Product.isBeside(service))
                .toList();
        Map<String, List<Service>> groups = (lasting.isEmpty() ? services : lasting)
                .stream()
                        .collect(Collectors.groupingBy(
                                service -> kind(service, products), LinkedHashMap::new, Collectors.toList()));
        List<Service> nodes = groups.values().stream()
                .max(Comparator.comparingInt(Guess::containers)
                        .thenComparing(group -> -Product.position(group.get(0), products)))
                .orElseThrow();
        Optional<Product> product = Product.of(nodes.get(0), products);
        Optional<Integer> port = port(product, nodes);
        // Of a product that is not known, others may have another part in it.
        return new Guess(
                product,
                product.isPresent()
                        ? nodes
                        : nodes.stream()
                                .filter(node -> node.ports().isEmpty()
                                        || port.filter(node.ports()::contains).isPresent())
                                .toList(),
                port);
    }

    private static String kind(Service service, List<Product> products) {
        return Product.of(service, products)
                .map(Product::word)
                .orElseGet(() -> service.at()
                        .get("image", Setting::text)
                        .orElseGet(
                                () -> String.valueOf(service.at().need("build").plain())));
    }

    private static int containers(List<Service> group) {
        return group.stream().mapToInt(Service::replicas).sum();
    }

    /** The product's own, unless nodes are told to listen elsewhere; and if that is not known, the one that most of them have. */
    private static Optional<Integer> port(Optional<Product> product, List<Service> nodes) {
        Map<Integer, Long> told = nodes.stream()
                .flatMap(node -> node.ports().stream())
                .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, Collectors.counting()));
        Optional<Integer> usual = product.map(Product::port)
                .filter(port -> told.containsKey(port)
                        || told.keySet().stream().noneMatch(other -> areTold(nodes, other.toString())));
        long most = told.values().stream().mapToLong(count -> count).max().orElse(0);
        return usual.or(() -> told.keySet().stream()
                .filter(port -> told.getOrDefault(port, 0L) == most)
                .findFirst());
    }

    /** Nodes that are said to listen, but not where clients dial. */
    List<Service> elsewhere() {
        return nodes.stream()
                .filter(node -> !node.ports().isEmpty()
                        && port.filter(node.ports()::contains).isEmpty())
                // A node may publish only its console. It has moved only if its own settings name another port.
                .filter(node -> product.isEmpty()
                        || node.ports().stream().anyMatch(other -> areTold(List.of(node), other.toString())))
                .toList();
    }

    /** The folder that all nodes keep something in, if it is one. */
    Optional<String> data() {
        List<String> common = new ArrayList<>(folders(nodes.get(0)));
        nodes.forEach(node -> common.retainAll(folders(node)));
        return common.size() == 1 ? Optional.of(common.get(0)) : Optional.empty();
    }

    private static List<String> folders(Service node) {
        return node.at().get("volumes").map(Setting::items).orElse(List.of()).stream()
                .map(MountPoint::of)
                .filter(point -> !point.readOnly() && !point.kind().equals("tmpfs"))
                .map(MountPoint::target)
                .filter(target -> DATA.matcher(target).matches()
                        && !NO_DATA.matcher(target).matches()
                        && !target.matches(".*\\.[a-z]+"))
                .toList();
    }

    /** Whether what nodes are told to run holds a word. */
    boolean isTold(String word) {
        return areTold(nodes, word);
    }

    private static boolean areTold(List<Service> nodes, String word) {
        return nodes.stream()
                .flatMap(node -> Stream.of("command", "entrypoint", "environment")
                        .map(node.at()::get)
                        .flatMap(Optional::stream))
                .anyMatch(setting -> String.valueOf(setting.plain()).contains(word));
    }
}
