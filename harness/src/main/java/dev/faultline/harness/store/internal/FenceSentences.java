package dev.faultline.harness.store.internal;

import dev.faultline.harness.cluster.internal.FenceReport;
import dev.faultline.harness.cluster.internal.FenceReport.Blocked;
import dev.faultline.harness.cluster.internal.FenceReport.Kind;
import dev.faultline.harness.cluster.internal.OutsideAccess;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in words what became of a run's fence. */
public record FenceSentences(FenceReport report) {
    private static final int NAMED_MAX = 3;

    /** Such as "the fence blocked 7 connections from web to 192.0.2.7:25"; empty if it blocked nothing. */
    public Optional<String> blocked() {
        List<Blocked> all = report.blocked();
        String named = all.stream().limit(NAMED_MAX).map(FenceSentences::phrase).collect(Collectors.joining(", "));
        String rest =
                all.size() > NAMED_MAX ? " and " + (all.size() - NAMED_MAX) + " more, which fence.json lists" : "";
        return all.isEmpty() ? Optional.empty() : Optional.of("the fence blocked " + named + rest);
    }

    /** The setting that would let the named attempts pass, as a clause. */
    public Optional<String> remedy() {
        List<String> grants = report.blocked().stream()
                .limit(NAMED_MAX)
                .flatMap(attempts -> grant(attempts).stream())
                .toList();
        String line = OutsideAccess.line(
                Stream.concat(report.granted().stream(), grants.stream()).toList());
        return grants.isEmpty() ? Optional.empty() : Optional.of("to allow that traffic, set " + line);
    }

    /** That there was no fence, or what it could not do; empty if it held. */
    public Optional<String> limitation() {
        return Optional.ofNullable(report.limitation())
                .map(reason ->
                        (report.fenced() ? "the stack was fenced, but " : "the stack was not fenced: ") + reason);
    }

    /** Such as "7 connections from web to 192.0.2.7:25". A resolver sends several queries for one lookup, so those have no count. */
    public static String phrase(Blocked attempts) {
        if (attempts.kind() == Kind.LOOKUP) {
            return "the lookup of " + attempts.host() + " by " + attempts.container();
        }
        String noun = attempts.kind().name().toLowerCase(Locale.ROOT) + (attempts.count() == 1 ? "" : "s");
        String destination = attempts.host().isEmpty()
                ? "the outside"
                : attempts.host() + (attempts.port() == 0 ? "" : ":" + attempts.port());
        return String.format(
                Locale.ROOT, "%,d %s from %s to %s", attempts.count(), noun, attempts.container(), destination);
    }

    /** The entry of {@code outside} that allows these attempts. A lookup does not show the port. */
    public static Optional<String> grant(Blocked attempts) {
        if (attempts.kind() == Kind.LOOKUP) {
            return Optional.of(attempts.host() + ":PORT");
        }
        return attempts.port() == 0 ? Optional.empty() : Optional.of(attempts.host() + ":" + attempts.port());
    }
}
