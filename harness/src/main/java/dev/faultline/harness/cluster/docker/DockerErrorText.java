package dev.faultline.harness.cluster.docker;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts the message from a Docker error, without the HTTP status and the enclosing JSON. */
final class DockerErrorText {
    private static final Pattern MESSAGE = Pattern.compile("\"message\":\\s*\"((?:[^\"\\\\]|\\\\.)*)\"");

    private DockerErrorText() {}

    static String of(RuntimeException refusal) {
        String text = String.valueOf(refusal.getMessage()).strip();
        Matcher message = MESSAGE.matcher(text);
        return message.find()
                ? message.group(1).replace("\\\"", "\"").replace("\\n", " ").strip()
                : text;
    }
}
