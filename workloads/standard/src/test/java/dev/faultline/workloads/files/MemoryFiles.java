package dev.faultline.workloads.files;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Directories;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Files in memory. */
public final class MemoryFiles implements Directories {
    final Map<String, String> contents = new TreeMap<>();
    String silent = "";

    /** Comes to be with the next read. */
    String late = "";

    @Override
    public boolean create(String path) {
        return contents.putIfAbsent(path, "") == null;
    }

    @Override
    public boolean append(String path, String text) {
        return contents.computeIfPresent(path, (same, content) -> content + text) != null;
    }

    @Override
    public boolean rename(String from, String to) {
        read(from).ifPresent(content -> contents.put(to, content));
        return contents.remove(from) != null;
    }

    @Override
    public Optional<String> read(String path) {
        create(late);
        return Optional.ofNullable(contents.get(path));
    }

    @Override
    public List<String> list(String directory) throws DefiniteFailure {
        if (directory.equals(silent)) {
            throw new DefiniteFailure("not now");
        }
        return contents.keySet().stream()
                .filter(path -> path.startsWith(directory + "/"))
                .map(path -> path.substring(directory.length() + 1))
                .toList();
    }

    @Override
    public void close() {}
}
