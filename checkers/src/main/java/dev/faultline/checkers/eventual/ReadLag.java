package dev.faultline.checkers.eventual;

import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;

/**
 * How far the reads of one register lag behind.
 *
 * @param worst the values of the chunk that needs most versions; empty when reads need only the latest
 */
record ReadLag(ValueClusters clusters, KAtomicityBounds versions, int[] worst) {

    static ReadLag of(ValueClusters clusters, int allowed, KAtomicitySearch.Steps steps) {
        KAtomicityBounds max = new KAtomicityBounds(1, 1);
        int[] worst = {};
        for (int[] chunk : IndependentChunks.of(clusters)) {
            KAtomicityBounds versions = KAtomicityBounds.of(clusters, chunk, allowed, steps);
            worst = versions.least() > max.least() ? chunk : worst;
            max = max.or(versions);
        }
        return new ReadLag(clusters, max, worst);
    }

    Verdict verdict(String key, int allowed) {
        if (versions.most() <= allowed) {
            return Verdict.valid();
        }
        return versions.least() > allowed
                ? Verdict.invalid(KAtomicityWitness.of(key, versions, allowed, clusters, worst))
                : Unknown.Kind.LIMIT.because(WitnessPhrases.ofKey(key) + "reads return one of the latest " + versions
                        + " values, and the search for the exact number reached its step limit");
    }
}
