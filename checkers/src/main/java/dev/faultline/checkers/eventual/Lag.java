package dev.faultline.checkers.eventual;

import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;

/**
 * How far the reads of one register lag behind.
 *
 * @param worst the values of the chunk that needs most versions; empty when reads need only the latest
 */
record Lag(Clusters clusters, Versions versions, int[] worst) {

    static Lag of(Clusters clusters, int allowed, VersionSearch.Steps steps) {
        Versions max = new Versions(1, 1);
        int[] worst = {};
        for (int[] chunk : Chunks.of(clusters)) {
            Versions versions = Versions.of(clusters, chunk, allowed, steps);
            worst = versions.least() > max.least() ? chunk : worst;
            max = max.or(versions);
        }
        return new Lag(clusters, max, worst);
    }

    Verdict verdict(String key, int allowed) {
        if (versions.most() <= allowed) {
            return Verdict.valid();
        }
        return versions.least() > allowed
                ? Verdict.invalid(LagWitness.of(key, versions, allowed, clusters, worst))
                : Unknown.Kind.LIMIT.because(Telling.ofKey(key) + "reads return one of the latest " + versions
                        + " values, and the search for the exact number reached its step limit");
    }
}
