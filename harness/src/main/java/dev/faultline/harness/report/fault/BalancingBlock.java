package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.store.BalancingFigures;
import dev.faultline.harness.store.internal.ServiceNames;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Each replica's share of a balancer's requests, and how the balancer reacted to the loss of a replica. */
public record BalancingBlock(List<BalancingFigures> groups, ServiceNames names) {

    public void draw(Html html) {
        html.open("section", "id", "balancing").leaf("h2", "Load balancing");
        for (BalancingFigures group : groups) {
            html.leaf("h3", "Requests to the group " + group.group(), "class", "gap-t");
            table(
                    html,
                    List.of("replica", "share", "requests", "health checks"),
                    group.replicas().stream()
                            .map(replica -> List.of(
                                    names.of(replica.node()),
                                    String.format(Locale.ROOT, "%.1f\u00a0%%", 100 * replica.share()),
                                    Figures.count(replica.requests()),
                                    Figures.count(replica.healthChecks()))));
            if (group.scaledOut()) {
                html.leaf("p", "Requests to replicas that a fault added are not counted.", "class", "q small");
            }
            if (!group.outages().isEmpty()) {
                table(
                        html,
                        List.of("fault", "requests while down", "traffic went on for", "share back after"),
                        group.outages().stream().map(this::row));
            }
        }
        html.leaf(
                "p",
                "Times are accurate to 0.1 s. A dash means that a figure could not be measured.",
                "class",
                "q small");
        html.close();
    }

    private List<String> row(BalancingFigures.Outage outage) {
        Long requests = outage.requests();
        return List.of(
                outage.fault() + " on " + names.of(outage.node()),
                requests == null ? Figures.DASH : Figures.count(requests),
                (outage.untilHeal() ? "at least " : "") + duration(outage.trafficFor()),
                duration(outage.shareBackAfter()));
    }

    private static String duration(@Nullable Long nanos) {
        return nanos == null ? Figures.DASH : Figures.duration(nanos);
    }

    static void table(Html html, List<String> heads, Stream<List<String>> rows) {
        html.open("table", "class", "stackable").open("thead").open("tr");
        for (int i = 0; i < heads.size(); i++) {
            html.leaf("th", heads.get(i), "class", i == 0 ? "" : "n");
        }
        html.close().close().open("tbody");
        rows.forEach(row -> {
            html.open("tr");
            for (int i = 0; i < heads.size(); i++) {
                html.leaf("td", row.get(i), "class", i == 0 ? "" : "n", "data-l", heads.get(i));
            }
            html.close();
        });
        html.close().close();
    }
}
