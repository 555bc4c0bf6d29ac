package dev.faultline.compose.internal.init;

import dev.faultline.compose.internal.Environment;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides whether two applications or two balancers do the same job. That takes evidence: a balancer lists them
 * together, their names are numbered, or they start alike.
 *
 * @param pools each text lists the servers that share a balancer's requests
 */
record Replicas(List<Clues> services, List<String> pools) {
    private static final Pattern ROLE = Pattern.compile(
            "(?m)^(?:\\w+_)?(?:ROLE|MODE|TYPE|COMMAND|PROCESS)=.*|(?<=^name .{0,60})(?:worker|consumer|cron|scheduler)");

    static Replicas among(List<Clues> services) {
        return new Replicas(
                services,
                services.stream()
                        .flatMap(service -> Routes.pools(service).stream())
                        .toList());
    }

    boolean are(Clues one, Clues other) {
        if (isPooled(one) && isPooled(other)) {
            return sharePool(one, other);
        }
        return agree(one, other, service -> withoutDigits(service.image()))
                && agree(one, other, service -> Routes.isReadOnly(service.name()))
                && agree(one, other, Routes::pools)
                && (areNumbered(one, other) || startAlike(one, other));
    }

    boolean sharePool(Clues one, Clues other) {
        return pools.stream().anyMatch(pool -> one.isNamedIn(pool) && other.isNamedIn(pool));
    }

    private boolean isPooled(Clues service) {
        return pools.stream().anyMatch(service::isNamedIn);
    }

    /**
     * Whether the services are named like replicas and seem to have the same sources. Balancers may have different
     * Dockerfiles, because their settings differ.
     */
    private boolean areNumbered(Clues one, Clues other) {
        boolean otherSource = !one.source().isEmpty()
                && !other.source().isEmpty()
                && !agree(one, other, service -> withoutDigits(service.source()));
        boolean builtSeparately = one.isBuilt()
                && other.isBuilt()
                && !agree(one, other, Clues::dockerfile)
                && !Routes.forwards(one)
                && pools.isEmpty();
        return agree(one, other, Clues::stem) && !otherSource && !builtSeparately;
    }

    private boolean startAlike(Clues one, Clues other) {
        return (one.isBuilt() || agree(one, other, Clues::fullImage))
                && agree(one, other, Clues::source)
                && agree(one, other, Clues::dockerfile)
                && agree(one, other, service -> withoutDigits(service.command()))
                && agree(one, other, service -> service.ports().size())
                && agree(one, other, service -> service.service().ports().isEmpty())
                && agree(one, other, this::isPooled)
                && agree(one, other, Tier::isGateway)
                && agree(one, other, Replicas::roles)
                && (hasAllVariables(one, other) || hasAllVariables(other, one))
                && agree(one, other, service -> used(service, one.image()))
                && !(Product.isOwnProgram(one) && one.refersTo(other) != other.refersTo(one));
    }

    /** A variable of its own on each side usually selects the part that one image plays. */
    private static boolean hasAllVariables(Clues one, Clues other) {
        return Environment.variables(one.service().at())
                .keySet()
                .containsAll(Environment.variables(other.service().at()).keySet());
    }

    private static List<String> roles(Clues service) {
        return ROLE.matcher(service.text()).results().map(MatchResult::group).toList();
    }

    /** The kinds of services that it refers to, other than those with this image. */
    private Set<String> used(Clues service, String image) {
        return services.stream()
                .filter(other -> !other.image().equals(image) && service.refersTo(other))
                .map(Clues::image)
                .collect(Collectors.toSet());
    }

    private static boolean agree(Clues one, Clues other, Function<Clues, Object> trait) {
        return trait.apply(one).equals(trait.apply(other));
    }

    private static String withoutDigits(String text) {
        return text.replaceAll("\\d", "");
    }
}
