package dev.faultline.compose.internal.init;

import dev.faultline.compose.internal.MountPoint;
import dev.faultline.compose.yaml.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the configuration that a service gets from files. A file that cannot be read counts as empty. */
final class ConfigFiles {
    private static final int BYTES_MAX = 256 * 1024;
    private static final int FILES_MAX = 20;
    private static final Pattern CONFIG = Pattern.compile(".*\\.(conf|cfg|cnf)(\\.template)?|Caddyfile");

    private ConfigFiles() {}

    /** The text of mounted files, of {@code configs} and of configuration in the build context, without comments. */
    static String of(Setting service, Setting top, String command) {
        List<String> texts = new ArrayList<>();
        for (MountPoint mount : mounts(service)) {
            if (mount.kind().equals("bind")) {
                texts.add(read(mount.path()));
                texts.add(inDirectory(mount.path(), command));
            }
        }
        for (Setting used : service.get("configs").map(Setting::items).orElse(List.of())) {
            String name = (used.isText() ? used : used.need("source")).text();
            top.get("configs").flatMap(all -> all.get(name)).ifPresent(config -> {
                config.get("content", Setting::text).ifPresent(texts::add);
                config.get("file", Setting::path).map(ConfigFiles::read).ifPresent(texts::add);
            });
        }
        // An image that is built separately often has its sources in a directory with the service's name.
        texts.add(inDirectory(context(service).orElseGet(() -> service.project().path(service.name())), command));
        return texts.stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
    }

    static List<MountPoint> mounts(Setting service) {
        return service.get("volumes").map(Setting::items).orElse(List.of()).stream()
                .map(MountPoint::of)
                .toList();
    }

    /** The service's Dockerfile; empty if the service is not built from local sources. */
    static String dockerfile(Setting service) {
        String name = service.get("build")
                .filter(Setting::hasEntries)
                .flatMap(build -> build.get("dockerfile", Setting::text))
                .orElse("Dockerfile");
        try {
            return context(service).map(folder -> read(folder.resolve(name))).orElse("");
        } catch (InvalidPathException e) {
            return "";
        }
    }

    static Optional<Path> context(Setting service) {
        return service.get("build")
                .map(build -> build.isText()
                        ? build.path()
                        : build.get("context", Setting::path)
                                .orElse(build.project().folder()));
    }

    /** The configuration files of a directory, and the scripts in it that the command names. */
    private static String inDirectory(Path directory, String command) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> {
                        String name = String.valueOf(file.getFileName());
                        return CONFIG.matcher(name).matches() || (name.endsWith(".sh") && command.contains("/" + name));
                    })
                    .sorted()
                    .limit(FILES_MAX)
                    .map(ConfigFiles::read)
                    .collect(Collectors.joining("\n"));
        } catch (IOException | UncheckedIOException e) {
            return "";
        }
    }

    private static String read(Path file) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
            return text.indexOf(0) < 0 ? text : "";
        } catch (IOException e) {
            return "";
        }
    }
}
