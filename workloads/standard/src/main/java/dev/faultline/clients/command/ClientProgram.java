package dev.faultline.clients.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A program that is sent lines and answers each with one. */
final class ClientProgram implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientProgram.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration EXIT_TIMEOUT = Duration.ofMillis(200);

    private final Process process;
    private final OutputStream in;
    private final ResponseReader answers;
    private final StderrLog errors;
    private volatile boolean sent;
    private volatile boolean answered;

    private ClientProgram(Process process, Path log) {
        this.process = process;
        this.in = process.getOutputStream();
        this.answers = new ResponseReader(process.getInputStream());
        this.errors = new StderrLog(process.getErrorStream(), log);
    }

    static ClientProgram start(ProcessBuilder builder, Path log) throws IOException {
        ClientProgram program = new ClientProgram(builder.start(), log);
        ChildProcessRegistry.add(program);
        return program;
    }

    /** Whether the program is running and has written no unsolicited output. */
    boolean isListening() {
        return process.isAlive() && answers.isQuiet();
    }

    /** Whether the program is running and has been sent a request, but has never responded. */
    boolean owesFirstReply() {
        return sent && !answered && !answers.isOver() && process.isAlive();
    }

    void send(String line) throws IOException {
        sent = true;
        try {
            in.write((line + "\n").getBytes(UTF_8));
            in.flush();
        } catch (IOException e) {
            throw new IOException("the client's program took no operation" + exitMessage(), e);
        }
    }

    /**
     * Returns the program's next line.
     *
     * @throws IOException after a timeout or at the end of the output
     */
    String answer(Duration timeout) throws IOException, InterruptedException {
        String answer = answers.next(timeout)
                .orElseThrow(() -> new IOException(
                        answers.isOver()
                                ? "the client's program closed its output" + exitMessage()
                                : "no answer within " + timeout.toMillis() + " ms"));
        answered = true;
        return answer;
    }

    /** Describes how the program exited, as in {@code , ended with 1: NameError: name 'x' is not defined}. */
    private String exitMessage() {
        try {
            if (!process.waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return "";
            }
            String last = errors.last(EXIT_TIMEOUT);
            return ", ended with " + process.exitValue() + (last.isEmpty() ? "" : ": " + last);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** Stops the program and its descendants: first by closing its input and sending SIGTERM, then with SIGKILL. */
    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        try {
            in.close();
        } catch (IOException e) {
            LOG.debug("a client's program had ended with something unread", e);
        }
        all.forEach(ProcessHandle::destroy);
        try {
            CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                    .get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a client's program does not end by itself: {}", all, e);
        }
        all.forEach(ProcessHandle::destroyForcibly);
        answers.close();
        ChildProcessRegistry.remove(this);
    }
}
