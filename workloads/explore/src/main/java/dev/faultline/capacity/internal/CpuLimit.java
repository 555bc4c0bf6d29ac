package dev.faultline.capacity.internal;

import java.util.function.DoubleConsumer;

/** The nodes' CPU limit. With {@code --steady-cpus}, it grants as much more time as the machine has become slower. */
final class CpuLimit {
    private static final double RAISE_MAX = 2;

    /** Changing the limits takes time, so smaller changes are skipped. */
    private static final double TOLERANCE = 0.02;

    private final Settings settings;
    private final MachineSpeed speed;
    private final DoubleConsumer apply;
    private double applied;

    /** @param apply limits every node to this many cores */
    CpuLimit(Settings settings, MachineSpeed speed, DoubleConsumer apply) {
        this.settings = settings;
        this.speed = speed;
        this.apply = apply;
    }

    void update() {
        Double cpus = settings.cpus();
        if (cpus == null) {
            return;
        }
        double raise = settings.steadyCpus() ? 100 / speed.percent().orElse(100) : 1;
        double wanted = cpus * Math.min(raise, RAISE_MAX);
        if (Math.abs(wanted - applied) > TOLERANCE * wanted) {
            apply.accept(wanted);
            applied = wanted;
        }
    }
}
