package dev.faultline.cli.internal.selftest;

import dev.faultline.cli.internal.run.TestOptions;
import dev.faultline.harness.internal.UncheckedIo;
import dev.faultline.harness.internal.files.SafeFiles;
import dev.faultline.harness.run.Console;
import dev.faultline.harness.run.Test;
import dev.faultline.harness.run.internal.settings.NamedTest;
import dev.faultline.harness.run.internal.settings.Setting;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import dev.faultline.sweep.Outcome;
import dev.faultline.sweep.SweepExecutor;
import dev.faultline.trial.TrialLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Runs the sweeps of a self-test in sequence, each from the same first seed. */
final class SelfTestSweeps {
    private final Path kept;
    private final long firstSeed;
    private final SweepExecutor.Place place;
    private final Clock clock;
    private final Console console;
    private @Nullable SweepExecutor sweep;
    private boolean stopped;

    SelfTestSweeps(Path kept, long firstSeed, SweepExecutor.Place place, Clock clock, Console console) {
        this.kept = kept;
        this.firstSeed = firstSeed;
        this.place = place;
        this.clock = clock;
        this.console = console;
    }

    /** No further run begins, of this sweep or another; may be called from any thread. */
    synchronized void stop() {
        stopped = true;
        if (sweep != null) {
            sweep.stop();
        }
    }

    synchronized boolean stopped() {
        return stopped;
    }

    /**
     * Runs one configuration of the self-test with consecutive seeds.
     *
     * @param name the label in the progress line
     * @param worth selects the runs to store
     * @param enough selects the outcomes that stop the sweep
     * @return the outcomes, sorted by seed
     */
    List<Outcome> run(NamedTest test, int runs, String name, SweepExecutor.Kept worth, Predicate<Outcome> enough)
            throws InterruptedException {
        SweepExecutor fresh = place.executor(kept, worth);
        synchronized (this) {
            if (stopped) {
                return List.of();
            }
            sweep = fresh;
        }
        long began = clock.nanos();
        AtomicInteger done = new AtomicInteger();
        console.again();
        return fresh.run(tests(test, runs), outcome -> {
            int so = done.incrementAndGet();
            double seconds = (clock.nanos() - began) / 1e9;
            console.move((double) so / runs, seconds, String.format(Locale.ROOT, "%s · %d of %d", name, so, runs));
            if (enough.test(outcome)) {
                fresh.stop();
            }
        });
    }

    /** The command that runs a line's first seed. */
    String command(NamedTest test) {
        return tests(test, 1).next().command();
    }

    private Iterator<Test> tests(NamedTest test, int runs) {
        Path schedule =
                test.settings().find(Setting.SCHEDULE).map(this::schedule).orElse(null);
        TestOptions options = TestOptions.simulating(test);
        options.set(Setting.SCHEDULE, schedule);
        return LongStream.range(firstSeed, firstSeed + runs)
                .mapToObj(number -> options.resolve(new Seed(number)))
                .iterator();
    }

    /** Writes a built-in schedule to a file, so that commands can repeat its runs. */
    private Path schedule(Path named) {
        String word = named.toString();
        if (!word.startsWith("@")) {
            return named;
        }
        Path file = kept.resolve("trial").resolve(word.substring(1) + ".json");
        UncheckedIo.run("cannot write " + file, () -> {
            Files.createDirectories(kept.resolve("trial"));
            SafeFiles.write(file, TrialLine.schedule(word.substring(1)));
        });
        return file;
    }
}
