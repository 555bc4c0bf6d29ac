package dev.faultline.compose.internal.init;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The port on which a service seems to serve.
 *
 * @param doubtful whether another port is about as likely
 */
record PortGuess(int number, boolean doubtful) {
    private static final Pattern LISTENS = Pattern.compile(
            "(?m)(?:^(?:bind|listen) +(?:\\S*:)?|^(?:HTTP_|SERVER_|APP_)?PORT=|_URLS=http://[+*]:|--port[ =])(\\d{1,5})\\b");

    /** @param all the tiers of the file, whose settings may name the port */
    static Optional<PortGuess> of(Clues service, Tier tier, List<Tier> all) {
        if (tier.isStore()) {
            return Optional.of(ofStore(service, tier));
        }
        List<Integer> listens = service.portsAt(LISTENS);
        List<Integer> open = service.ports().isEmpty() ? listens : service.ports();
        if (tier.isBalancer()) {
            int usual = tier.product.orElseThrow().port();
            Stream<Integer> behind = tier.calls.stream()
                    .flatMap(called -> called.product.stream())
                    .map(Product::port);
            return Stream.concat(behind, Stream.of(usual))
                    .filter(open::contains)
                    .findFirst()
                    .or(() -> open.stream().filter(port -> port != 443).findFirst())
                    .map(port -> new PortGuess(port, open.size() > 1))
                    .or(() -> Optional.of(new PortGuess(usual, true)));
        }
        Optional<Integer> dialed = all.stream()
                .filter(caller -> caller.calls.contains(tier))
                .flatMap(caller -> caller.first().portsOf(service).stream())
                .findFirst();
        return dialed.map(port -> new PortGuess(port, false))
                .or(() -> Stream.of(
                                open.stream().filter(PortGuess::isHttp),
                                service.portsOf(service).stream().filter(open::contains),
                                open.stream())
                        .flatMap(ports -> ports)
                        .findFirst()
                        .map(port -> new PortGuess(port, open.size() > 1)));
    }

    /** The product's own port, unless the service's settings move it. */
    private static PortGuess ofStore(Clues service, Tier tier) {
        int usual = tier.product.orElseThrow().port();
        Optional<Integer> set = tier.patterns("port-from")
                .flatMap(pattern -> service.portsAt(pattern).stream())
                .findFirst();
        if (set.isPresent() || service.ports().contains(usual) || isNamed(usual, service)) {
            return new PortGuess(set.orElse(usual), false);
        }
        // A node may publish only its console, so a published port counts only if the node's settings name it too.
        return service.ports().stream()
                .filter(port -> isNamed(port, service))
                .findFirst()
                .map(port -> new PortGuess(port, true))
                .orElse(new PortGuess(usual, false));
    }

    private static boolean isNamed(int port, Clues service) {
        return service.says(Pattern.compile("\\b" + port + "\\b"));
    }

    /** Whether web applications commonly use this port. */
    static boolean isHttp(int port) {
        return port == 80 || port == 8888 || (port % 1000 < 10 && port >= 3000 && port < 10_000) || port / 10 == 808;
    }
}
