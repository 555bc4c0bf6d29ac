package dev.faultline.clients.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes a program that has answered {@code info} on to the client that replaces its client. A program that no client
 * takes over is stopped when the next run starts, or with the JVM.
 */
final class ReusablePrograms {
    private record IdleProgram(List<String> command, ClientProgram program) {}

    /** By log file, which the successive clients of one thread of one run have in common. */
    private final Map<Path, IdleProgram> waiting = new ConcurrentHashMap<>();

    CommandClient.Programs of(CommandClient.Programs fresh, ProcessBuilder builder, Path log) {
        return new CommandClient.Programs() {
            @Override
            public ClientProgram start() throws IOException {
                stopOtherRuns(log);
                IdleProgram kept = waiting.remove(log);
                if (kept != null && kept.command().equals(builder.command())) {
                    return kept.program();
                }
                if (kept != null) {
                    kept.program().close(); // The client has moved to another node.
                }
                return fresh.start();
            }

            @Override
            public void cameUp() {
                fresh.cameUp();
            }

            @Override
            public boolean passOn(ClientProgram program) {
                return waiting.putIfAbsent(log, new IdleProgram(builder.command(), program)) == null;
            }

            @Override
            public void end(ClientProgram program) {
                fresh.end(program);
            }
        };
    }

    private void stopOtherRuns(Path log) {
        waiting.forEach((other, kept) -> {
            if (!Objects.equals(other.getParent(), log.getParent()) && waiting.remove(other, kept)) {
                kept.program().close();
            }
        });
    }
}
