package dev.faultline.harness.run.internal.monitoring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A rule file as Prometheus reads it: the user's own file, or the spec of one PrometheusRule in it. Every value stays on its
 * line, so that the line numbers in Prometheus's messages are those of the user's file.
 *
 * @param source the user's file
 */
@SuppressWarnings("ArrayRecordComponent") // Rule files are never compared.
record RuleFile(Path source, byte[] content) {
    private static final Pattern MANIFEST =
            Pattern.compile("(?m)^(apiVersion|kind):|\\A\\s*\\{\\s*\"?(apiVersion|kind)\"?:");
    private static final Pattern RULES = Pattern.compile("(?m)^kind:\\s+[\"']?PrometheusRule\\b");
    private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^(?=---(\\s|$))");

    /** @throws MonitoringException if a file cannot be read, or has manifests without a PrometheusRule */
    static List<RuleFile> readAll(List<Path> sources) {
        return sources.stream().flatMap(source -> read(source).stream()).toList();
    }

    private static List<RuleFile> read(Path source) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(source);
        } catch (IOException e) {
            throw new MonitoringException("--alert-rules: cannot read " + source + ": " + e.getMessage());
        }
        String text = new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
        if (!MANIFEST.matcher(text).find()) {
            return List.of(new RuleFile(source, bytes));
        }
        List<RuleFile> files = new ArrayList<>();
        int linesBefore = 0;
        for (String document : DOCUMENT_START.split(text, -1)) {
            if (RULES.matcher(document).find()) {
                files.add(new RuleFile(
                        source, ("\n".repeat(linesBefore) + spec(document)).getBytes(StandardCharsets.UTF_8)));
            }
            linesBefore += (int) document.lines().count();
        }
        if (files.isEmpty()) {
            throw new MonitoringException(
                    "--alert-rules: " + source + " has no YAML document with the line \"kind: PrometheusRule\"");
        }
        return files;
    }

    /** The value of {@code spec}, with all other lines emptied. Only Thanos reads a partial response strategy. */
    private static String spec(String document) {
        StringBuilder spec = new StringBuilder();
        boolean inside = false;
        for (String line : document.lines().toList()) {
            if (line.matches("[^\\s#].*")) {
                inside = line.startsWith("spec:");
            }
            if (inside && !line.strip().startsWith("partial_response_strategy:")) {
                spec.append(line.replaceFirst("^spec:", ""));
            }
            spec.append('\n');
        }
        return spec.toString();
    }
}
