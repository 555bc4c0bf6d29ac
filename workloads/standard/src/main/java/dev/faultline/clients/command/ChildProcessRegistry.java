package dev.faultline.clients.command;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the running client programs and stops them at JVM shutdown. A run stops its own programs, so this catches
 * those of hung clients and abandoned runs.
 */
final class ChildProcessRegistry {
    private static final Set<ClientProgram> PROGRAMS = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> PROGRAMS.parallelStream().forEach(ClientProgram::close), "end clients"));
    }

    private ChildProcessRegistry() {}

    static void add(ClientProgram program) {
        PROGRAMS.add(program);
    }

    static void remove(ClientProgram program) {
        PROGRAMS.remove(program);
    }
}
