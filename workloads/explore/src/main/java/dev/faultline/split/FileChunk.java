package dev.faultline.split;

import dev.faultline.checkers.history.EventLines;
import dev.faultline.checkers.history.Keyword;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The lines of a history that begin within a range of its file.
 *
 * @param file a path that is valid on every machine
 * @param size of the whole file
 */
record FileChunk(String file, long size, long from, long to, Ties ties) implements Serializable {
    /** The maximum number of bytes by which a line may extend beyond its range. */
    private static final int LINE_MAX = 1 << 24;

    /** Divides the whole file into ranges of this many bytes. */
    static List<FileChunk> of(Path file, Ties ties, long bytes) throws IOException {
        long size = Files.size(file);
        List<FileChunk> pieces = new ArrayList<>();
        for (long from = 0; from < size; from += bytes) {
            pieces.add(new FileChunk(file.toAbsolutePath().toString(), size, from, Math.min(size, from + bytes), ties));
        }
        return pieces;
    }

    /**
     * The file offset from which {@link #lines} reads. The byte before the range shows whether the range starts a new
     * line.
     */
    long begin() {
        return Math.max(0, from - 1);
    }

    EventLines lines() {
        try (RandomAccessFile in = new RandomAccessFile(file, "r")) {
            if (in.length() != size) {
                throw new IOException(file + " has " + in.length() + " bytes, not " + size);
            }
            byte[] text = new byte[(int) (endOfLastLine(in) - begin()) + 1];
            in.seek(begin());
            in.readFully(text, 0, text.length - 1);
            text[text.length - 1] = '\n';
            Keyword key = Keyword.of(ties.keyword().substring(1));
            return new EventLines(text, from == 0 ? 0 : secondLine(text), key);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "every worker must be able to read the history at the same path: " + e.getMessage(), e);
        }
    }

    private static int secondLine(byte[] text) {
        int at = 0;
        while (text[at] != '\n') {
            at++;
        }
        return at + 1;
    }

    private long endOfLastLine(RandomAccessFile in) throws IOException {
        long at = to - 1;
        in.seek(at);
        byte[] more = new byte[1 << 12];
        for (int read = in.read(more); read >= 0; read = in.read(more)) {
            for (int i = 0; i < read; i++) {
                if (more[i] == '\n') {
                    return at + i;
                }
            }
            at += read;
            if (at - to > LINE_MAX) {
                throw new Indivisible("a line is longer than " + (LINE_MAX >> 20) + " MiB");
            }
        }
        return at;
    }
}
