package dev.faultline.harness.system;

import java.nio.file.Path;
import java.util.List;

/**
 * Which Prometheus watches a test, and what the report draws from it. The components are written like the command-line
 * options of the same names. With {@code scrape}, Faultline starts a Prometheus; with {@code prometheus}, it uses one
 * that is part of the system.
 *
 * @param prometheus {@code SERVICE[:PORT][/PREFIX]} of the system's own Prometheus; empty for none
 * @param scrape the endpoints to scrape, each {@code [JOB=][TARGET:]PORT[/PATH][?QUERY]}
 * @param alertRules Prometheus rule files
 * @param scrapeInterval how often endpoints are scraped and rules evaluated, such as {@code 15s}; empty for 1 s
 * @param plot PromQL expressions to draw on the timeline, each with an optional title: {@code [TITLE: ]EXPRESSION}
 */
public record Monitoring(
        String prometheus, List<String> scrape, List<Path> alertRules, String scrapeInterval, List<String> plot) {
    /** No Prometheus. */
    public static final Monitoring NONE = new Monitoring("", List.of(), List.of(), "", List.of());

    public Monitoring {
        scrape = List.copyOf(scrape);
        alertRules = List.copyOf(alertRules);
        plot = List.copyOf(plot);
    }

    /** These settings, completed by the defaults. Naming one kind of Prometheus drops the defaults of the other kind. */
    public Monitoring over(Monitoring defaults) {
        Monitoring started = prometheus.isEmpty() ? defaults : NONE;
        return new Monitoring(
                prometheus.isEmpty() && scrape.isEmpty() ? defaults.prometheus : prometheus,
                scrape.isEmpty() ? started.scrape : scrape,
                alertRules.isEmpty() ? started.alertRules : alertRules,
                scrapeInterval.isEmpty() ? started.scrapeInterval : scrapeInterval,
                plot.isEmpty() ? defaults.plot : plot);
    }
}
