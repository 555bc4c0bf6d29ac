package dev.faultline.harness.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;

/** Masks whole lines, so that a secret is found although it arrives in two writes. All other bytes pass unchanged. */
final class MaskingStream extends OutputStream {
    /** How many bytes of a very long line stay buffered. This exceeds the length of any encoding of a secret. */
    private static final int HELD = 4096;

    /** The room for the name before a short secret. */
    private static final int NAME_MAX = 256;

    private final OutputStream out;
    private final StringBuilder pending = new StringBuilder();

    MaskingStream(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        String text = new String(bytes, offset, length, ISO_8859_1);
        int lineEnd = text.lastIndexOf('\n') + 1;
        pending.append(text);
        if (lineEnd > 0) {
            passOn(pending.length() - (text.length() - lineEnd));
        }
        if (pending.length() > 2 * HELD) {
            passOn(cut());
        }
    }

    /** A place that is neither within a secret nor between a secret and its name. */
    private int cut() {
        int cut = pending.length() - HELD;
        for (SecretSpan span : SecretSpan.joined(Secrets.spans(pending.toString()))) {
            if (span.end() > cut && span.start() < cut + NAME_MAX) {
                cut = span.end();
            }
        }
        return cut;
    }

    private void passOn(int length) throws IOException {
        if (length > 0) {
            out.write(Secrets.maskEachLine(pending.substring(0, length)).getBytes(ISO_8859_1));
            pending.delete(0, length);
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        try (out) {
            passOn(pending.length());
        }
    }
}
