package dev.faultline.harness.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads users' text files in UTF-8, or in the UTF-16 that Windows shells write, with or without a byte order mark.
 */
public final class TextFiles {
    private static final int BYTES_MAX = 16 << 20;

    private TextFiles() {}

    /**
     * The file's text, with its line breaks unchanged.
     *
     * @param name the file's name in error messages
     * @throws IllegalArgumentException with a one-line message if the file cannot be read as text
     */
    public static String read(Path file, String name) {
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException(name + ": is a directory, not a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IllegalArgumentException(name + ": is larger than " + (BYTES_MAX >> 20) + " MB");
            }
            return decoded(bytes, name);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(name + ": there is no such file", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(name + ": cannot be read: " + e.getMessage(), e);
        }
    }

    /** The text of a file's bytes, with U+FFFD in place of each invalid character. */
    public static String decodeLeniently(byte[] bytes) {
        return withoutMark(new String(bytes, charset(bytes)));
    }

    private static String decoded(byte[] bytes, String name) {
        Charset charset = charset(bytes);
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer text = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = decoder.decode(ByteBuffer.wrap(bytes), text, true);
        text.flip();
        if (result.isError()) {
            long line = 1 + text.chars().filter(letter -> letter == '\n').count();
            throw new IllegalArgumentException(
                    name + ":" + line + ": a character is not valid " + charset + ": save the file as UTF-8");
        }
        return withoutMark(text.toString());
    }

    private static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /**
     * These files begin with a byte order mark or an ASCII character, so a zero in the first two bytes also means
     * UTF-16.
     */
    public static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? 0x2020 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        if (first == 0xfeff || (first >>> 8 == 0 && first != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return first == 0xfffe || ((first & 0xff) == 0 && first != 0)
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }
}
