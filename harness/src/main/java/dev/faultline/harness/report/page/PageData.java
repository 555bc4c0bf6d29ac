package dev.faultline.harness.report.page;

import static dev.faultline.harness.internal.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.chart.CellCounts;
import dev.faultline.harness.report.chart.FaultSpan;
import dev.faultline.harness.report.chart.MetricRows;
import dev.faultline.harness.report.chart.RoleSpan;
import dev.faultline.harness.report.chart.TimeAxis;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.report.stored.ViolatingCalls;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the script needs: the cells of the time axis for the readout, and the violated key's operations for the lanes. */
final class PageData {

    private static final int MOST_ROLES = 300;

    private PageData() {}

    static String json(RunData run, CellCounts tally, List<FaultSpan> faults) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("end", tally.axis.cellsEnd() / 1e9);
        data.put("cell", tally.axis.cell() / 1e9);
        data.put("violation", violation(run));
        data.put("cells", cells(tally));
        List<Object> bands = new ArrayList<>();
        faults.forEach(f -> bands.add(List.of(Shown.cut(f.title(), 60), f.from() / 1e9, f.to() / 1e9)));
        data.put("faults", bands);
        List<String> nodes = run.nodes()
                .subList(0, Math.min(MetricRows.MOST_NODES, run.nodes().size()));
        data.put("nodes", nodes.stream().map(n -> run.name(n, 20)).toList());
        data.put("roles", nodes.stream().map(n -> roles(run, n, tally.axis)).toList());

        try {
            return forScriptBlock(JSON.writeValueAsString(data));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** When the violation was complete, in seconds. */
    private static @Nullable Double violation(RunData run) {

        List<Long> violations = ViolatingCalls.times(run);
        return violations.isEmpty() ? null : Double.valueOf(violations.get(0) / 1e9);
    }

    /** Escapes the characters that could close the script element or be read as line breaks. */
    static String forScriptBlock(String json) {
        return json.replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    /** The node's roles with their start times. If there are too many, only the first are kept. */
    private static List<Object> roles(RunData run, String node, TimeAxis axis) {
        return RoleSpan.of(run.observed(), node, axis).stream()
                .limit(MOST_ROLES)
                .map(s -> (Object) List.of(seconds(s.from()), s.words()))
                .toList();
    }

    /** Per cell: ok reads, ok mutations, fail, info, and p50 and p99 in milliseconds. */
    private static List<double[]> cells(CellCounts tally) {
        List<double[]> cells = new ArrayList<>();
        int ok = Outcome.OK.ordinal();
        int fail = Outcome.FAIL.ordinal();
        int info = Outcome.INFO.ordinal();
        for (int c = 0; c < tally.axis.cells(); c++) {
            cells.add(new double[] {
                tally.reads[ok][c],
                tally.mutations[ok][c],
                tally.reads[fail][c] + tally.mutations[fail][c],
                tally.reads[info][c] + tally.mutations[info][c],
                Math.round(tally.p50[c] / 1e4) / 100.0,
                Math.round(tally.p99[c] / 1e4) / 100.0
            });
        }
        return cells;
    }

    /** To the microsecond, which is below a pixel in any window that the script allows. */
    private static double seconds(long nanos) {
        return Math.round(nanos / 1e3) / 1e6;
    }
}
