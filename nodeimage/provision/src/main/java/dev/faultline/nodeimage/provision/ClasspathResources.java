package dev.faultline.nodeimage.provision;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads directories under {@code dev/faultline/nodeimage} on the class path, in a jar or on disk. */
final class ClasspathResources {

    private interface Reading<T> {
        T of(Path folder) throws IOException;
    }

    private ClasspathResources() {}

    /** The names of the folders directly below this one, in all jars and folders of the class path. */
    static List<String> foldersIn(String folder) {
        Set<String> names = new TreeSet<>();
        for (URI place : placesOf(folder)) {
            names.addAll(reading(place, root -> {
                try (Stream<Path> below = Files.list(root)) {
                    return below.filter(Files::isDirectory)
                            .map(path -> path.getFileName().toString().replace("/", ""))
                            .toList();
                }
            }));
        }
        return List.copyOf(names);
    }

    /** Every file below this folder, by its path relative to it. */
    static SortedMap<String, byte[]> filesBelow(String folder) {
        return filesBelow(placeOf(folder));
    }

    /** As {@link #filesBelow(String)}, for a folder at a {@code file:} or {@code jar:file:} address. */
    static SortedMap<String, byte[]> filesBelow(URI folder) {
        return reading(folder, root -> {
            SortedMap<String, byte[]> files = new TreeMap<>();
            try (Stream<Path> below = Files.walk(root)) {
                for (Path file : below.filter(Files::isRegularFile).toList()) {
                    files.put(root.relativize(file).toString(), Files.readAllBytes(file));
                }
            }
            return files;
        });
    }

    /** A user's folder replaces Faultline's folder of the same name. Their files are never mixed. */
    private static URI placeOf(String folder) {
        List<URI> installed = placesOf(folder, ClasspathResources.class.getClassLoader());
        List<URI> all = placesOf(folder);
        return Stream.concat(all.stream().filter(place -> !installed.contains(place)), installed.stream())
                .filter(place -> all.size() == 1 || !isInFaultlineJar(place))
                .findFirst()
                .or(() -> all.stream().findFirst())
                .orElseThrow(() -> new IllegalStateException("no resources " + folder));
    }

    private static boolean isInFaultlineJar(URI place) {
        return "jar".equals(place.getScheme())
                && reading(place, folder -> Files.exists(folder.resolve("/META-INF/maven/dev.faultline")));
    }

    /** The command line makes {@code --classpath} the context class loader. */
    private static List<URI> placesOf(String folder) {
        return Stream.of(
                        ClasspathResources.class.getClassLoader(),
                        Thread.currentThread().getContextClassLoader())
                .flatMap(loader -> placesOf(folder, loader).stream())
                .distinct()
                .toList();
    }

    private static List<URI> placesOf(String folder, ClassLoader loader) {
        try {
            return Collections.list(loader.getResources("dev/faultline/nodeimage/" + folder)).stream()
                    .map(url -> URI.create(url.toString()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> T reading(URI folder, Reading<T> reading) {
        try {
            if (!"jar".equals(folder.getScheme())) {
                return reading.of(Path.of(folder));
            }
            String[] jarAndEntry = folder.getRawSchemeSpecificPart().split("!", 2);
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(URI.create(jarAndEntry[0])), Map.of())) {
                return reading.of(jar.getPath(jarAndEntry[1]));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
