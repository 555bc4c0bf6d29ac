package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The input that {@code init --upgrade-from} and {@code --upgrade-to} reject before they start a container. */
class InitUpgradeTest {
    private static final String SERVICES = "services: {api: {image: 'api:1', ports: ['80:80']}}\n";
    private static final String SETTINGS = "port: 80, client: 'http://{host}:{port}/ready'";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        own.yaml   | --upgrade-to same.yaml                          | --upgrade-to: same.yaml changes no service
        bare.yaml  | --observe --upgrade-from same.yaml              | --upgrade-from: same.yaml changes no service
        own.yaml   | --upgrade-to absent.yaml                        | --upgrade-to: absent.yaml is no file
        own.yaml   | --upgrade-to broken.yaml                        | broken.yaml:1:
        own.yaml   | --upgrade-to next.yaml --upgrade-from next.yaml | cannot be combined with --upgrade-to
        own.yaml   | --upgrade-to next.yaml --schema                 | --upgrade-to: cannot be combined with --schema
        bare.yaml  | --upgrade-to next.yaml                          | add --requests FILE or --observe
        done.yaml  | --upgrade-to next.yaml                          | x-faultline.upgrade: already exists
        alias.yaml | --upgrade-to next.yaml                          | without aliases
        none.yaml  | --upgrade-to next.yaml                          | none.yaml: there is no such file
        """)
    void bad_input_gets_one_line_and_changes_no_file(String name, String options, String message) throws IOException {
        Files.writeString(folder.resolve("bare.yaml"), SERVICES);
        Files.writeString(folder.resolve("own.yaml"), SERVICES + "x-faultline: {" + SETTINGS + "}");
        Files.writeString(
                folder.resolve("done.yaml"), SERVICES + "x-faultline: {" + SETTINGS + ", upgrade: {to: next.yaml}}");
        Files.writeString(folder.resolve("alias.yaml"), SERVICES + "x-a: &a {" + SETTINGS + "}\nx-faultline: *a");
        Files.writeString(folder.resolve("same.yaml"), "services: {api: {image: 'api:1'}}");
        Files.writeString(folder.resolve("next.yaml"), "services: {api: {image: 'api:2'}}");
        Files.writeString(folder.resolve("broken.yaml"), "services: {api: {imag: 'api:2'}}");
        Path file = folder.resolve(name);
        String before = textOf(file);

        Terminal.Ended ended =
                Terminal.run(Stream.concat(Stream.of("init", file.toString()), Stream.of(options.split(" ")))
                        .toArray(String[]::new));

        assertThat(ended.code()).as("%s", ended).isEqualTo(254);
        assertThat(ended.err()).singleElement().asString().contains(message);
        assertThat(textOf(file)).isEqualTo(before);
    }

    private static String textOf(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "no file";
    }
}
