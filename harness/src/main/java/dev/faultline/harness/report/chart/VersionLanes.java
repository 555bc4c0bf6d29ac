package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.chart.TimelineBarRows.BarRow;
import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.system.version.record.VersionTimeline;
import dev.faultline.harness.system.version.record.VersionTimeline.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The version of each container over time, as rows of the timeline. A service that is the same in both versions gets none. */
record VersionLanes(List<BarRow> rows, List<Swatch> legend) {
    static final VersionLanes NONE = new VersionLanes(List.of(), List.of());

    private static final int ROWS_MAX = 16;
    private static final int COLOURS = 4;
    private static final int CHARS_MAX = 120;

    /** @param look the CSS class of the bars that it explains */
    record Swatch(String look, String label) {}

    /** @param end the end of the timeline, in nanoseconds */
    static VersionLanes of(VersionTimeline timeline, long end) {
        Map<String, List<Change>> byContainer = timeline.changes().stream()
                .filter(Change::isChanged)
                .collect(Collectors.groupingBy(Change::container, LinkedHashMap::new, Collectors.toList()));
        Map<Integer, Set<String>> images = new TreeMap<>();
        List<BarRow> rows = new ArrayList<>();
        for (List<Change> changes : byContainer.values()) {
            changes.stream()
                    .filter(change -> !change.image().isEmpty())
                    .forEach(change -> images.computeIfAbsent(rank(change, changes), any -> new LinkedHashSet<>())
                            .add(change.image()));
            Change first = changes.get(0);
            rows.add(new BarRow(
                    Shown.cut(first.container(), 40) + (first.isJob() ? " job" : " version"), "", bars(changes, end)));
        }
        if (rows.size() > ROWS_MAX) {
            String note = Figures.count(rows.size() - ROWS_MAX) + " are only in versions.json";
            rows.subList(ROWS_MAX, rows.size()).clear();
            rows.add(new BarRow("further versions", note, List.of()));
        }
        return new VersionLanes(rows, legend(timeline, images));
    }

    private static List<Bar> bars(List<Change> changes, long end) {
        List<Bar> bars = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            long from = Math.max(0, change.nanos());
            long to = i + 1 < changes.size() ? Math.min(end, changes.get(i + 1).nanos()) : end;
            if (from < to && !change.image().isEmpty()) {
                bars.add(Bar.of(look(rank(change, changes)), from, to, word(change.isNew()) + ", " + change.image()));
            }
        }
        return bars;
    }

    /** Zero for the old version. A built-in system may go through several new ones, which are numbered from one. */
    private static int rank(Change change, List<Change> ofContainer) {
        List<String> newImages = ofContainer.stream()
                .filter(Change::isNew)
                .map(Change::image)
                .distinct()
                .toList();
        return change.isNew() ? 1 + newImages.indexOf(change.image()) : 0;
    }

    /** Versions that differ only in commands or variables go by their names. */
    private static List<Swatch> legend(VersionTimeline timeline, Map<Integer, Set<String>> images) {
        boolean sameImages = images.containsKey(0) && images.get(0).equals(images.get(1));
        List<Swatch> legend = new ArrayList<>();
        images.forEach((rank, names) -> {
            String name = rank == 0 ? timeline.oldVersion() : timeline.newVersion();
            String label = word(rank > 0) + " version: " + (sameImages ? name : String.join(", ", names));
            legend.add(new Swatch(look(rank), Shown.cut(label, CHARS_MAX)));
        });
        return legend;
    }

    private static String look(int rank) {
        return "version v" + rank % COLOURS;
    }

    private static String word(boolean isNew) {
        return isNew ? "new" : "old";
    }
}
