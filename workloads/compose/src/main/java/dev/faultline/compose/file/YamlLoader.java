package dev.faultline.compose.file;

import dev.faultline.compose.yaml.LocatedException;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.compose.yaml.YamlFile;
import dev.faultline.harness.option.LauncherName;
import dev.faultline.harness.support.files.TextFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Loads the YAML files of one system, and fills in the variables that apply to each file. */
public final class YamlLoader {
    /** A few files that each include the next one twice would be read millions of times. */
    private static final int READS_MAX = 2_000;

    private final Function<Project, UnaryOperator<String>> filling;
    private final Map<String, Path> files = new HashMap<>();
    private int reads;

    public YamlLoader(Function<Project, UnaryOperator<String>> filling) {
        this.filling = filling;
    }

    /**
     * The documents of a file, at least one.
     *
     * @param name the file's name in error messages
     */
    public List<Setting> read(Path path, String name, Project project) {
        if (++reads > READS_MAX) {
            throw new IllegalArgumentException(name + ": include and extends read more than " + READS_MAX + " files");
        }
        files.put(name, path);
        List<Setting> documents = YamlFile.documents(TextFiles.read(path, name), name, project, filling.apply(project));
        if (documents.isEmpty()) {
            throw new LocatedException(
                    name, 1, "is empty (" + LauncherName.command("init ") + name + " writes an example)", null);
        }
        return documents;
    }

    /** The source line that an error refers to; empty if it is in no file that this loader has read. */
    public String line(LocatedException error) {
        Path file = files.get(error.file());
        return file == null
                ? ""
                : TextFiles.read(file, error.file())
                        .lines()
                        .skip(error.line() - 1)
                        .findFirst()
                        .orElse("");
    }
}
