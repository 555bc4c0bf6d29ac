package dev.faultline.workloads.log;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.MessageLogs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A connection to logs in memory. Each subscriber is a group by itself. */
public class MemoryLogs implements MessageLogs {
    private final List<List<Entry>> logs;
    private final Map<Integer, Integer> next = new HashMap<>();
    private List<Integer> assigned = List.of();

    public MemoryLogs(List<List<Entry>> logs) {
        this.logs = logs;
    }

    @Override
    public long send(Message message) {
        List<Entry> log = logs.get(message.key());
        log.add(new Entry(message.key(), log.size(), message.value()));
        return log.size() - 1L;
    }

    @Override
    public List<Long> sendAndCommit(List<Message> messages) {
        return messages.stream().map(this::send).toList();
    }

    @Override
    public void sendAndAbort(List<Message> messages) {}

    @Override
    public void assign(List<Integer> keys) {
        assigned = keys;
    }

    @Override
    public void subscribe() {
        assign(IntStream.range(0, logs.size()).boxed().toList());
    }

    @Override
    public List<Entry> poll() {
        if (assigned.isEmpty()) {
            throw new IllegalStateException("neither assigned nor subscribed");
        }
        List<Entry> polled = new ArrayList<>();
        for (int key : assigned) {
            logs.get(key).stream().skip(next.getOrDefault(key, 0)).forEach(polled::add);
            next.put(key, logs.get(key).size());
        }
        return polled;
    }

    @Override
    public List<Entry> read(List<Integer> keys) throws DefiniteFailure {
        return keys.stream().flatMap(key -> logs.get(key).stream()).toList();
    }

    @Override
    public void close() {}
}
