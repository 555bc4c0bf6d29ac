package dev.faultline.compose.yaml;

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
import java.nio.file.StandardOpenOption;
import java.util.function.UnaryOperator;

/**
 * Text files as people save them: in UTF-8, or in UTF-16 as Windows shells write what they redirect; with a mark at the start or without.
 *
 * <p><b>Internal.</b> This type is public only for use by other Faultline packages. Do not use it in new code.
 */
public final class WrittenText {
    private static final char MARK = '\uFEFF';
    private static final int BYTES_MAX = 16 << 20;

    private WrittenText() {}

    /**
     * What stands in the file, with line breaks as they are.
     *
     * @param name as complaints call it
     * @throws IllegalArgumentException in one line when it cannot be read as text
     */
    public static String of(Path file, String name) {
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

    /** Puts more at the end of a file, in the letters that it is written in. */
    public static void append(Path file, String name, String text) {
        try {
            Files.write(file, text.getBytes(charset(Files.readAllBytes(file))), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new IllegalArgumentException(name + ": cannot be written: " + e.getMessage(), e);
        }
    }

    /** Changes the text of a file, and keeps its encoding. */
    public static void edit(Path file, String name, UnaryOperator<String> change) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            Files.writeString(file, change.apply(new String(bytes, charset(bytes))), charset(bytes));
        } catch (IOException e) {
            throw new IllegalArgumentException(name + ": cannot be written: " + e.getMessage(), e);
        }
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
        return text.length() > 0 && text.charAt(0) == MARK
                ? text.subSequence(1, text.length()).toString()
                : text.toString();
    }

    /** What begins a file in YAML is of ASCII, so that a zero beside it tells of two bytes to a letter. */
    private static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? 0x2020 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        if (first == 0xfeff || (first >>> 8 == 0 && first != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return first == 0xfffe || ((first & 0xff) == 0 && first != 0)
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }
}
