package dev.faultline.harness.report.violation;

import dev.faultline.harness.internal.LogText.Level;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.stored.Call;
import dev.faultline.harness.report.stored.CitedRequest;
import dev.faultline.harness.report.stored.RunData;

/** Shows what a reader needs to follow a cited request: its wall-clock time, its identifiers and the log lines that name it. */
final class RequestDetails {
    private static final int LINES_MAX = 2;

    private RequestDetails() {}

    static void draw(Html html, RunData run, Call call) {
        html.open("div", "class", "rq");
        field(html, "sent", run.wallText(call.invokedAt()));
        for (CitedRequest request : run.excerpt().requests()) {
            if (request.call().index() == call.index()) {
                field(html, "{id}", request.sent().id());
                field(html, "traceparent", request.sent().traceparent());
                html.leaf("button", "Logs", "data-logs", "op" + call.index(), "hidden", "");
                request.lines().stream()
                        .limit(LINES_MAX)
                        .forEach(line -> html.open("p", "class", line.level() == Level.INFO ? "m" : "m unsure")
                                .leaf("b", run.name(line.source(), 20) + ": ")
                                .text(Shown.cut(line.text().lines().findFirst().orElse(""), 300))
                                .close());
            }
        }
        html.close();
    }

    private static void field(Html html, String name, String value) {
        if (!value.isEmpty()) {
            html.open("span")
                    .text(name + " ")
                    .leaf("code", Shown.value(value))
                    .text(" ")
                    .close();
        }
    }
}
