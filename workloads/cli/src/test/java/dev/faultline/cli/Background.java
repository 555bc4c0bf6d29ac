package dev.faultline.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Processes started as shells, build servers and terminals start them. What a process ignores its children ignore, a JVM among
 * them: so that a test means the same under {@code nohup} or behind {@code &}, it says how its processes take signals.
 */
public final class Background implements AutoCloseable {
    private static final String HEARS = "$SIG{$_} = 'DEFAULT' for qw(HUP INT TERM); exec @ARGV or die";
    private static final String DEAF = "$SIG{$_} = 'IGNORE' for qw(HUP INT); exec @ARGV or die";
    private static final long MILLIS_MAX = 40_000;

    private final List<Process> started = new ArrayList<>();

    /** The words of a command that takes signals as one does that is started in a terminal. */
    public static List<String> hearing(List<String> command) {
        return byPerl(HEARS, command);
    }

    /** The words of a command that ignores Ctrl-C and the end of its terminal, as one does under {@code nohup} in the background. */
    static List<String> deaf(List<String> command) {
        return byPerl(DEAF, command);
    }

    private static List<String> byPerl(String script, List<String> command) {
        List<String> words = new ArrayList<>(List.of("/usr/bin/perl", "-e", script, "--"));
        words.addAll(command);
        return words;
    }

    /** The words that run Faultline's command line in a JVM of its own, with verbose output. */
    public static List<String> faultline(String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // These processes live for seconds, too short for the optimizing compiler to pay off.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dfaultline.verbose=true",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.faultline.cli.Main"));
        words.addAll(List.of(arguments));
        return words;
    }

    /** Starts a command with both its outputs as one. */
    Process start(List<String> command) throws IOException {
        return keep(new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    /** Sees to it that the process ends with the test. */
    Process keep(Process process) {
        started.add(process);
        return process;
    }

    /** @param name such as {@code TERM} */
    static void signal(String name, long pid) throws IOException, InterruptedException {
        int code = new ProcessBuilder("kill", "-" + name, Long.toString(pid))
                .start()
                .waitFor();
        if (code != 0) {
            throw new IOException("no process " + pid + " to be sent " + name);
        }
    }

    /** Waits until it is so. */
    static void await(Callable<Boolean> condition) throws Exception {
        for (long waited = 0; !condition.call(); waited += 20) {
            if (waited > MILLIS_MAX) {
                throw new AssertionError("still not so after " + MILLIS_MAX + " ms");
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    @Override
    public void close() {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
