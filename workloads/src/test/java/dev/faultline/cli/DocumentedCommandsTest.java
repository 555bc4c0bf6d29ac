package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.faultline.architecture.Manual;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The command line accepts every command that the manual shows. */
class DocumentedCommandsTest {
    private static final Pattern COMMAND =
            Pattern.compile("\\./faultline ((?:\\\\\\n|[^`\\n|;#<)]|<[=0-9]|(?<=\\S)#|#(?=\\S))+)");
    private static final CommandLine PARSER = Main.commands();

    static Stream<String> commands() {
        return Manual.pages().stream()
                .flatMap(page -> COMMAND.matcher(Manual.text(page)).results())
                .map(found -> found.group(1)
                        .replace("\\\n", " ")
                        .replaceFirst(" > .*", "")
                        .strip())
                .filter(command -> !command.contains("[")) // a synopsis
                .filter(command -> !command.startsWith("verify -D")) // of Maven
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void every_command_of_the_manual_is_one(String command) {
        String[] words = Manual.arguments(command).toArray(String[]::new);
        assertThat(words).isNotEmpty();
        assertThatCode(() -> PARSER.parseArgs(words)).doesNotThrowAnyException();
    }
}
