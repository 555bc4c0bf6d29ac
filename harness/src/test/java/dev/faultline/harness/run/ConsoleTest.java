package dev.faultline.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.internal.Verbosity;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleTest {
    private static final String LONG = "word ".repeat(30).strip();

    private static List<String> printed(boolean verbose, Consumer<Console> printing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Verbosity.with(verbose, () -> {
            printing.accept(new Console(new PrintStream(bytes, true, UTF_8), false));
            return 0;
        });
        return bytes.toString(UTF_8).lines().toList();
    }

    @Test
    void a_sentence_wraps_below_its_label_unless_the_output_is_verbose() {
        assertThat(printed(false, console -> console.sentence("INVALID  " + LONG)))
                .containsExactly("INVALID " + " word".repeat(18), "        " + " word".repeat(12));
        assertThat(printed(true, console -> console.sentence(LONG))).containsExactly(LONG);
    }

    @Test
    void only_verbose_output_has_cached_steps() {
        assertThat(printed(false, console -> console.cached("image", "etcd", 1)))
                .isEmpty();
        assertThat(printed(true, console -> console.cached("image", "etcd", 1)))
                .singleElement()
                .asString()
                .contains("cached: etcd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        env -u A -u B ./faultline -o a=b      | ./faultline -o a=b
        T="${T?}" env -u A W=1 ./faultline    | T="${T?}" env W=1 ./faultline
        env -u A -u b.c ./faultline           | env -u b.c ./faultline
        ./faultline -o 'start=x env -u A y' z | ./faultline -o 'start=x env -u A y' z
        """)
    void a_command_stays_on_one_line_and_loses_only_its_unset_variables(String stored, String shown) {
        Consumer<Console> printing = console -> console.command("again: " + stored + " " + LONG);
        assertThat(printed(false, printing)).containsExactly("again: " + shown + " " + LONG);
        assertThat(printed(true, printing)).containsExactly("again: " + stored + " " + LONG);
    }
}
