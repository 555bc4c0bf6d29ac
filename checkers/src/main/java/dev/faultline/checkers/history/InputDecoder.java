package dev.faultline.checkers.history;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;

/**
 * Decodes a file that is gzip-compressed, or in UTF-16 as Windows shell redirection writes it, to UTF-8. It detects
 * both from the first two bytes, with which no UTF-8 history can begin.
 */
final class InputDecoder {
    private static final int LOOK_AHEAD = 2;

    private InputDecoder() {}

    static InputStream of(InputStream in) throws IOException {
        PushbackInputStream beginning = new PushbackInputStream(in, LOOK_AHEAD);
        byte[] first = beginning.readNBytes(LOOK_AHEAD);
        beginning.unread(first);
        if (first.length < LOOK_AHEAD) {
            return beginning;
        }
        int word = (first[0] & 0xff) << 8 | (first[1] & 0xff);
        if (word == 0x1f8b) {
            return of(new FromGzip(new CountingStream(beginning)));
        }
        if (word == 0xfeff || word == 0xfffe) {
            return new FromUtf16(beginning, StandardCharsets.UTF_16); // takes the byte order from the BOM
        }
        if (first[0] == 0 ^ first[1] == 0) {
            return new FromUtf16(beginning, first[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }
        return beginning;
    }

    /** Counts the bytes that were read. */
    private static final class CountingStream extends FilterInputStream {
        long count;

        CountingStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int b = in.read();
            count += b < 0 ? 0 : 1;
            return b;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int read = in.read(to, offset, length);
            count += Math.max(0, read);
            return read;
        }

        /** The JDK looks for another member of a gzip file only if bytes are available, which a pipe may deny. */
        @Override
        public int available() {
            return 1;
        }
    }

    /** Rejects trailing bytes that do not start another gzip member. The JDK's stream silently ignores them. */
    private static final class FromGzip extends GZIPInputStream {
        private static final int TRAILER_BYTES = 8;

        private final CountingStream packed;
        private long filled;

        FromGzip(CountingStream packed) throws IOException {
            super(packed, 1 << 16);
            this.packed = packed;
        }

        @Override
        protected void fill() throws IOException {
            super.fill();
            filled = packed.count;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int read = super.read(to, offset, length);
            if (read < 0 && packed.count > filled - inf.getRemaining() + TRAILER_BYTES) {
                throw new IOException("there is more data after the end of the gzip stream");
            }
            return read;
        }
    }

    /** Transcodes UTF-16 to UTF-8, one buffer at a time. */
    private static final class FromUtf16 extends InputStream {
        private final Reader reader;
        private final char[] chars = new char[1 << 13];
        private byte[] bytes = new byte[0];
        private int at;

        FromUtf16(InputStream in, Charset charset) {
            this.reader = new InputStreamReader(in, charset);
        }

        @Override
        public int read() throws IOException {
            return fill() ? bytes[at++] & 0xff : -1;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0 || !fill()) {
                return length == 0 ? 0 : -1;
            }
            int count = Math.min(length, bytes.length - at);
            System.arraycopy(bytes, at, to, offset, count);
            at += count;
            return count;
        }

        private boolean fill() throws IOException {
            if (at < bytes.length) {
                return true;
            }
            int count = reader.read(chars, 0, chars.length - 1);
            if (count < 0) {
                return false;
            }
            if (Character.isHighSurrogate(chars[count - 1])) {
                int second = reader.read(); // Never split a surrogate pair.
                if (second >= 0) {
                    chars[count++] = (char) second;
                }
            }
            bytes = new String(chars, 0, count).getBytes(StandardCharsets.UTF_8);
            at = 0;
            return true;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
