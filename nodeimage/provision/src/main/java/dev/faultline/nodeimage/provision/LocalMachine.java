package dev.faultline.nodeimage.provision;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This machine. */
final class LocalMachine implements Machine {

    private static final Logger log = LoggerFactory.getLogger(LocalMachine.class);

    @Override
    public CommandResult run(CommandSpec command) {
        try {
            // Output goes to files instead of pipes, so nothing has to drain it, and a daemon that the command leaves
            // behind cannot hold a pipe open. The files are unlinked once the command starts, so they are freed even if
            // this process is killed. Windows cannot delete a file that a process has open.
            Path out = Files.createTempFile("faultline", ".out");
            Path err = Files.createTempFile("faultline", ".err");
            try (FileChannel output = FileChannel.open(out);
                    FileChannel complained = FileChannel.open(err)) {
                return run(command, out, err, output, complained);
            } finally {
                unlink(out, err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CommandResult run(CommandSpec command, Path out, Path err, FileChannel output, FileChannel complained)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command.words()).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("LC_ALL", "C");
        if (command.words().get(0).equals("docker")) {
            DockerApi.connector().ifPresent(engine -> builder.environment().putAll(engine.commandVariables()));
        }
        builder.environment().putAll(command.environment());
        Process process;
        try {
            process = builder.start();
        } catch (IOException notFound) {
            return new CommandResult(
                    CommandResult.NOT_FOUND, "", command.words().get(0) + ": not found");
        }
        process.getOutputStream().close();
        unlink(out, err);
        long started = nanos();
        // Kill the command when the JVM shuts down. Detached daemons are no longer its descendants, and survive.
        Thread alongWithUs = new Thread(() -> kill(process), "faultline-command");
        hook(alongWithUs, process, command);
        boolean ended;
        try {
            ended = await(process, command);
        } finally {
            unhook(alongWithUs);
        }
        CommandResult result = new CommandResult(
                ended ? process.exitValue() : CommandResult.TIMED_OUT, text(output), text(complained));
        log.debug("{} -> {} after {} ms", command, result.exit(), (nanos() - started) / 1_000_000);
        return result;
    }

    private static void unlink(Path... files) {
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException stillOpen) {
                log.debug("{} cannot be deleted now", file);
            }
        }
    }

    private static boolean await(Process process, CommandSpec command) {
        try {
            boolean ended = process.waitFor(command.limit().toMillis(), TimeUnit.MILLISECONDS);
            if (!ended) {
                kill(process);
            }
            return ended;
        } catch (InterruptedException e) {
            kill(process);
            Thread.currentThread().interrupt();
            throw new ProvisioningException("interrupted while running: " + command.brief());
        }
    }

    private static void hook(Thread hook, Process process, CommandSpec command) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            kill(process);
            throw new ProvisioningException("stopped by a signal while running: " + command.brief());
        }
    }

    private static void unhook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            log.debug("this process is ending already", e);
        }
    }

    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Programs may print anything, so a byte that is not UTF-8 is replaced. */
    private static String text(FileChannel file) throws IOException {
        return new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public ContainerEngine engine() {
        return new DockerApi();
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public Optional<String> read(Path path) {
        try {
            return Optional.of(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void write(Path path, String text) {
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            Files.writeString(path, text);
        } catch (IOException e) {
            path.toFile().delete(); // All these files are in the cache, where half a file would pass for a whole one.
            throw new ProvisioningException("cannot write " + path + ": " + e.getMessage());
        }
    }

    @Override
    public void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new ProvisioningException("cannot delete " + path + ": " + e.getMessage());
        }
    }

    @Override
    public long freeBytes(Path path) {
        @Nullable Path existing = path.toAbsolutePath();
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            return existing == null ? 0 : Files.getFileStore(existing).getUsableSpace();
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }

    @Override
    public boolean runs(String program) {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().command().stream())
                .anyMatch(command -> command.endsWith("/" + program));
    }

    @Override
    public boolean isRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException | UnsupportedOperationException notLinux) {
            return false;
        }
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void pause(Duration duration) {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProvisioningException("interrupted while waiting");
        }
    }
}
