package dev.faultline.checkers.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a file, whose events other threads parse ahead of the reader, one {@link ParsedBlock} at a time.
 *
 * <p>The reader still goes through the file in order. When it is about to read an event at exactly the offset at which a block's parsed
 * events begin, it takes those and skips their bytes; everything else it parses itself. A block whose guess of a beginning was wrong,
 * inside a string for example, is therefore never used, and the history and every error message are the same on any number of cores.
 */
final class ParallelReadAhead extends InputStream {
    /** Between two blocks the reader usually needs one event, so it gets few bytes at a time. */
    private static final int READ_MAX = 1 << 12;

    /** The reader appends the events alone, and cannot keep up with more threads than this. */
    private static final int THREADS_MAX = 7;

    private static final int BLOCKS_PER_THREAD = 8;

    private record Pending(ParsedBlock block, FutureTask<ParsedBlock> parsing) {}

    private final InputStream in;
    private final Deque<Pending> ahead = new ArrayDeque<>();
    private final Deque<ParsedBlock> spare = new ArrayDeque<>();
    private @Nullable ExecutorService threads;
    private int blocksMax;
    private boolean json;

    /** The bytes that the reader has got or skipped, and those that were fetched from the file. */
    private long delivered;

    private long fetched;
    private boolean ended;

    /** The failure that ended the fetching. The reader gets it when it has read all the bytes before it. */
    private @Nullable IOException failure;

    /** The block that holds the last byte delivered. */
    private @Nullable ParsedBlock current;

    ParallelReadAhead(InputStream in) {
        this.in = in;
    }

    /** Begins to parse ahead, if there is another core and it has not begun. Until then the bytes pass through. */
    void start(boolean isJson) {
        int count = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors() - 1);
        if (count > 0 && threads == null) {
            json = isJson;
            fetched = delivered;
            blocksMax = BLOCKS_PER_THREAD * (count + 1);
            threads = Executors.newFixedThreadPool(count, work -> {
                Thread thread = new Thread(work, "history-reader");
                thread.setDaemon(true);
                // A failure in a block reaches the reader. If a full heap ends the thread between blocks, the reader
                // parses them itself.
                thread.setUncaughtExceptionHandler((ended, error) -> {});
                return thread;
            });
        }
    }

    /** Appends the events that were parsed ahead, if the source is at the first of them, and returns whether it did. */
    boolean appendParsed(HistoryBuilder builder, ByteSource source) throws IOException {
        return current != null && current.firstOffset() == source.consumed() && current.appendTo(builder, source);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (threads == null) {
            int count = in.read(to, offset, length);
            delivered += Math.max(0, count);
            return count;
        }
        ParsedBlock block =
                current == null || delivered == current.offset + current.length ? nextBlock(threads) : current;
        if (block == null) {
            return -1;
        }
        int from = (int) (delivered - block.offset);
        int count = Math.min(Math.min(length, READ_MAX), block.length - from);
        System.arraycopy(block.bytes, from, to, offset, count);
        delivered += count;
        return count;
    }

    /** Skips bytes of the current block. */
    @Override
    public long skip(long count) {
        long skipped = current == null ? 0 : Math.min(count, current.offset + current.length - delivered);
        delivered += skipped;
        return skipped;
    }

    private @Nullable ParsedBlock nextBlock(ExecutorService executor) throws IOException {
        if (current != null) {
            spare.push(current);
            current = null;
        }
        while (!ended && ahead.size() < blocksMax) {
            fetch(executor);
        }
        Pending next = ahead.poll();
        if (next != null) {
            current = await(next.parsing);
        } else if (failure != null) {
            throw failure;
        }
        return current;
    }

    private void fetch(ExecutorService executor) {
        ParsedBlock block = spare.isEmpty() ? new ParsedBlock() : spare.pop();
        block.offset = fetched;
        block.length = 0;
        try {
            while (!ended && block.length < ParsedBlock.CAPACITY) {
                int count = in.read(block.bytes, block.length, ParsedBlock.CAPACITY - block.length);
                ended = count < 0;
                block.length += Math.max(0, count);
            }
        } catch (IOException e) {
            failure = e;
            ended = true;
        }
        fetched += block.length;
        if (block.length > 0) {
            FutureTask<ParsedBlock> parsing = new FutureTask<>(() -> block.parse(json), block);
            ahead.add(new Pending(block, parsing));
            executor.execute(parsing);
        }
    }

    /** Instead of waiting, the reader parses blocks that no thread has begun. */
    private ParsedBlock await(FutureTask<ParsedBlock> parsing) throws IOException {
        parsing.run();
        for (Pending later : ahead) {
            if (!parsing.isDone()) {
                later.parsing.run();
            }
        }
        try {
            return parsing.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the history was read");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Stops the threads. The file stays open. */
    @Override
    public void close() {
        if (threads != null) {
            threads.shutdownNow();
        }
    }
}
