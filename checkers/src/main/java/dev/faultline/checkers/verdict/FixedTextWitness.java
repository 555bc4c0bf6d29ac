package dev.faultline.checkers.verdict;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A witness with a fixed summary and explanation. */
record FixedTextWitness(String summary, List<String> story, List<Cited> cited) implements Witness {
    FixedTextWitness {
        if (summary.isBlank() || summary.contains("\n")) {
            throw new IllegalArgumentException("summary: one sentence without a line break, not \"" + summary + "\"");
        }
    }

    @Override
    public Map<String, Object> toData() {
        return story.isEmpty() ? Map.of("summary", summary) : new TreeMap<>(Map.of("summary", summary, "story", story));
    }

    @Override
    public String toString() {
        return summary + story.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }
}
