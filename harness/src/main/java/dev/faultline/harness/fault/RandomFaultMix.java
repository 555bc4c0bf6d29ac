package dev.faultline.harness.fault;

import dev.faultline.harness.time.Dice;
import dev.faultline.harness.time.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The random faults of a plan, one share at a time. Kinds, shapes and targets are chosen without replacement until all are used.
 * Faults are numbered here in the order in which they are drawn.
 */
final class RandomFaultMix {
    private final List<FaultSampler> cards = new ArrayList<>();
    private final Deck<FaultSampler> dealers;
    private final List<Target> targets;
    private final Seed seed;
    private int drawn;

    RandomFaultMix(List<Share> shares, List<Target> targets, Seed seed) {
        this.targets = targets;
        this.seed = seed;
        shares.forEach(share -> cards.addAll(Collections.nCopies(share.weight(), new FaultSampler(share))));
        this.dealers = new Deck<>(List.of(cards), seed.fork("kinds"));
    }

    /** One fault for each kind of the next share; empty when every share has reached its limit. */
    List<Planned> next() {
        while (cards.stream().anyMatch(FaultSampler::hasMore)) {
            FaultSampler dealer = dealers.deal();
            if (dealer.hasMore()) {
                return dealer.deal();
            }
        }
        return List.of();
    }

    /** The decks of one share. */
    private final class FaultSampler {
        private final int max;
        private final List<Part> parts = new ArrayList<>();
        private int issued;

        FaultSampler(Share share) {
            this.max = share.most();
            for (FaultKind kind : share.kinds()) {
                parts.add(new Part(kind, parts.isEmpty() ? seed : seed.fork("part " + parts.size())));
            }
        }

        boolean hasMore() {
            return issued < max;
        }

        List<Planned> deal() {
            issued++;
            return parts.stream().map(Part::deal).toList();
        }
    }

    /** The decks of one kind in a share. */
    private final class Part {
        private final FaultKind kind;
        private final Deck<String> shapes;
        private final Deck<Target> aims;
        private final Deck<Aim> named;

        Part(FaultKind kind, Seed decks) {
            this.kind = kind;
            this.shapes = new Deck<>(kind.shapes(), decks.fork("shapes of " + kind.name()));
            this.aims = new Deck<>(List.of(targets), decks.fork("targets of " + kind.name()));
            this.named = new Deck<>(List.of(kind.aims()), decks.fork("named targets of " + kind.name()));
        }

        /** The first fault hits the leader, if leaders may be hit, because a short run would often miss it otherwise. */
        Planned deal() {
            Target target = drawn == 0 && targets.contains(Target.LEADER) ? Target.LEADER : aims.deal();
            FaultKind aimed = kind.aims().isEmpty() ? kind : kind.aimedAt(List.of(nextAim()));
            Seed own = seed.fork("fault " + drawn++);
            return new Planned(drawn, aimed, shapes.deal(), target, kind.hold(), own);
        }

        private Aim nextAim() {
            return kind.aims().stream()
                    .filter(aim -> drawn == 0 && aim.isLeader())
                    .findFirst()
                    .orElseGet(named::deal);
        }
    }

    /**
     * Samples without replacement: it returns each list's items in random order, list by list, and then starts over.
     */
    private static final class Deck<T> {
        private final List<List<T>> suits;
        private final Dice dice;
        private final List<T> left = new ArrayList<>();
        private int issued;

        Deck(List<List<T>> suits, Seed seed) {
            this.suits = suits;
            this.dice = seed.dice();
        }

        T deal() {
            if (left.isEmpty()) {
                left.addAll(dice.shuffled(suits.get(issued++ % suits.size())));
            }
            return left.remove(left.size() - 1);
        }
    }
}
