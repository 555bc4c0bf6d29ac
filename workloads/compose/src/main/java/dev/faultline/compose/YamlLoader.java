package dev.faultline.compose;

import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.WrittenText;
import dev.faultline.compose.yaml.YamlFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Loads the YAML files of one system, and fills in the variables that apply to each file. */
final class YamlLoader {
    /** The file and line at the start of an error message. */
    private static final Pattern PLACE = Pattern.compile("(.+?):(\\d+): .*");

    /** A few files that each include the next one twice would be read millions of times. */
    private static final int READS_MAX = 2_000;

    private final Function<Project, UnaryOperator<String>> filling;
    private final Map<String, Path> files = new HashMap<>();
    private int reads;

    YamlLoader(Function<Project, UnaryOperator<String>> filling) {
        this.filling = filling;
    }

    /**
     * The documents of a file, at least one.
     *
     * @param name the file's name in error messages
     */
    List<Setting> read(Path path, String name, Project project) {
        if (++reads > READS_MAX) {
            throw new IllegalArgumentException(name + ": include and extends read more than " + READS_MAX + " files");
        }
        files.put(name, path);
        List<Setting> documents = YamlFile.documents(WrittenText.of(path, name), name, project, filling.apply(project));
        if (documents.isEmpty()) {
            throw new IllegalArgumentException(name + ":1: is empty (./faultline init " + name + " writes an example)");
        }
        return documents;
    }

    /** The source line that an error message refers to; empty if it names none. */
    String line(String message) {
        Matcher place = PLACE.matcher(message);
        Path file = place.matches() ? files.get(place.group(1)) : null;
        return file == null
                ? ""
                : WrittenText.of(file, place.group(1))
                        .lines()
                        .skip(Long.parseLong(place.group(2)) - 1)
                        .findFirst()
                        .orElse("");
    }
}
