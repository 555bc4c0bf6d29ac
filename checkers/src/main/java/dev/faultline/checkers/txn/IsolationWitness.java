package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.internal.Evidence;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.TellsOrder;
import dev.faultline.checkers.verdict.Witness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A counterexample to an isolation level. It explains one anomaly, usually the smallest, and counts the others. */
final class IsolationWitness implements Witness, Evidence.Source, TellsOrder {
    private static final int CITED_MAX = 20;

    private final String level;
    private final String meaning;
    private final String headline;
    private final Map<String, Integer> counts;
    private final String name;
    private final Counterexample told;
    private final Optional<Isolation> kept;

    /**
     * Creates the witness.
     *
     * @param headline text that precedes the anomaly in the summary; may be empty
     * @param counts the number of cases of each anomaly
     * @param kept the strongest level that the history still satisfies, if known
     */
    IsolationWitness(
            Isolation level, String headline, Anomaly shown, Map<String, Integer> counts, Optional<Isolation> kept) {
        this(level.word(), level.meaning(), headline, shown, counts, kept);
    }

    private IsolationWitness(
            String level,
            String meaning,
            String headline,
            Anomaly shown,
            Map<String, Integer> counts,
            Optional<Isolation> kept) {
        this.level = level;
        this.meaning = meaning;
        this.headline = headline;
        this.counts = new TreeMap<>(counts);
        this.name = shown.name();
        this.told = shown.counterexample().get();
        this.kept = kept;
    }

    /** Returns a copy with another name for the violated level. */
    IsolationWitness named(String other) {
        Anomaly shown = new Anomaly(name, told.operations().size(), () -> told);
        return new IsolationWitness(other, meaning, headline, shown, counts, kept);
    }

    private static String meant(String promise, String meaning) {
        return promise + (meaning.isEmpty() ? "" : ": " + meaning);
    }

    private boolean isCircle() {
        return told.sentences().size() > 1;
    }

    @Override
    public String summary() {
        String all = counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
        String start = "not " + level + ": " + (headline.isEmpty() ? "" : headline + "; ");
        String shown = told.fullName(name) + ", " + told.shape().sentence();
        if (counts.size() > 1) {
            return start + all + "; the simplest anomaly is " + shown;
        }
        return start + shown + (counts.equals(Map.of(name, 1)) ? "" : "; the history has " + all + " in total");
    }

    @Override
    public List<String> story() {
        List<String> story = new ArrayList<>();
        if (isCircle()) {
            story.addAll(told.sentences());
            story.add("So " + (told.operations().size() == 2 ? "neither" : "none") + " of them can come first");
            if (!meaning.isEmpty()) {
                story.add("This violates " + meant(level, meaning));
            }
        }
        kept.ifPresent(weaker ->
                story.add("The history still satisfies the weaker " + meant(weaker.word(), weaker.meaning())));
        return story;
    }

    @Override
    public List<Cited> cited() {
        List<Cited> cited = new ArrayList<>();
        for (Operation operation : told.operations()
                .subList(0, Math.min(CITED_MAX, told.operations().size()))) {
            cited.add(Cited.culprit(operation, isCircle() ? "T" + (cited.size() + 1) : "takes part in a " + name));
        }
        return cited;
    }

    @Override
    public List<Arrow> arrows() {
        return told.arrows();
    }

    @Override
    public List<Evidence> evidence() {
        if (told.edges().isEmpty()) {
            return List.of();
        }
        String common = told.shape().name().isEmpty() ? name : told.shape().name();
        return List.of(
                new Evidence.Cycle(common, told.shape().sentence(), level, meaning, told.length(), told.edges()));
    }

    @Override
    public Map<String, Object> toData() {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("anomalies", new TreeMap<>(counts));
        data.put("anomaly", name);
        data.put("sentences", told.sentences());
        kept.ifPresent(weaker -> data.put("keeps", weaker.word()));
        return data;
    }

    @Override
    public String toString() {
        return summary() + story().stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }
}
