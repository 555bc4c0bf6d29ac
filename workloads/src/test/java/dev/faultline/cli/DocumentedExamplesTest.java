package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Manual;
import dev.faultline.compose.ComposeSystem;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples on the pages about testing your own system compile and load. */
class DocumentedExamplesTest {
    private static final String PAGES = "docs/your-system";

    @TempDir
    Path folder;

    private static List<String> examples(String language) {
        List<String> examples = Manual.pages(PAGES).stream()
                .flatMap(page -> Manual.blocks(page, language).stream())
                .toList();
        assertThat(examples).isNotEmpty();
        return examples;
    }

    static Stream<String> classes() {
        return Stream.concat(
                examples("java").stream(),
                Manual.blocks(Path.of("docs/start/junit.md"), "java").stream().limit(1));
    }

    /** The whole Compose files. The other YAML blocks are excerpts. */
    static Stream<String> files() {
        return examples("yaml").stream().filter(example -> example.startsWith("services:"));
    }

    @ParameterizedTest
    @MethodSource("classes")
    void every_class_compiles(String example) {
        // As a part of another one it need not be in a file of its own name.
        int body = example.indexOf('\n', example.lastIndexOf("import "));
        String text = example.substring(0, body) + "class Example {\n"
                + example.substring(body).replaceFirst("(?m)^(public )?(final )?class", "static $0") + "}\n";
        JavaFileObject source =
                new SimpleJavaFileObject(URI.create("string:///Example.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return text;
                    }
                };
        StringWriter complaints = new StringWriter();
        boolean compiled = ToolProvider.getSystemJavaCompiler()
                .getTask(
                        complaints,
                        null,
                        null,
                        List.of(
                                "-proc:none",
                                "-d",
                                folder.toString(),
                                "-classpath",
                                System.getProperty("java.class.path")),
                        null,
                        List.of(source))
                .call();
        assertThat(compiled).as(complaints + "\n" + text).isTrue();
    }

    @ParameterizedTest
    @MethodSource("files")
    void every_compose_file_is_a_system(String example) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), example);
        assertThat(ComposeSystem.read(file, "compose.yaml", Map.of("DB_PASSWORD", "Zk81documented"))
                        .system()
                        .ports()
                        .client())
                .isNotEmpty();
    }

    @Test
    void the_methods_that_have_to_be_written_are_those_that_it_names() {
        assertThat(Manual.text(Path.of(PAGES, "junit.md")))
                .contains("implement `ports`, `start`, `ready` and `process` of `SystemUnderTest`")
                .contains("Only `operations` and `checker` are required.");
        assertThat(needed(SystemUnderTest.class)).containsExactlyInAnyOrder("ports", "start", "ready", "process");
        assertThat(needed(Workload.class)).containsExactlyInAnyOrder("operations", "checker");
    }

    @Test
    void the_spring_tutorial_shows_the_test_of_the_example_project() throws IOException {
        assertThat(Files.readString(Path.of("src/it/spring-orders/src/test/java/com/example/orders/OrdersIT.java")))
                .contains(Manual.blocks(Path.of("docs/start/junit.md"), "java").get(1));
    }

    @Test
    void every_recipe_is_quoted_from_the_example_project() {
        Path tests = Path.of("workloads/src/it/spring-orders/src/test/java/com/example/orders");
        String source = Manual.text(tests.resolve("RecipesIT.java")) + Manual.text(tests.resolve("EveryWriteIT.java"));

        assertThat(Manual.blocks(Path.of("docs/recipes.md"), "java"))
                .hasSize(6)
                .allSatisfy(recipe -> assertThat(source.replaceAll("\\s", ""))
                        .containsSubsequence(recipe.replaceAll("\\s", "").split("\\.\\.\\.")));
    }

    @Test
    void the_guide_quotes_the_compose_file_of_the_shop() {
        assertThat(Manual.text(Path.of("docs/examples/shop/compose.yaml")))
                .contains(Manual.blocks(Path.of("docs/start/tutorial.md"), "yaml"))
                .contains(Manual.blocks(Path.of("docs/start/http-service.md"), "yaml"));
    }

    @Test
    void the_page_on_deployments_quotes_the_next_version_of_the_shop() {
        List<String> blocks = Manual.blocks(Path.of("docs/your-system/deployments.md"), "yaml");

        assertThat(Manual.text(Path.of("docs/examples/shop/next.yaml"))).contains(blocks.get(0));
        assertThat(Manual.text(Path.of("docs/examples/shop/compose.yaml")))
                .containsSubsequence(blocks.get(1)
                        .lines()
                        .map(line -> line.replaceFirst("}$", ""))
                        .toList());
    }

    @Test
    void the_manual_names_the_class_of_each_workload() {
        String page = Manual.text(Path.of("docs/reference/workloads.md"));
        assertThat(ServiceLoader.load(Workload.class))
                .isNotEmpty()
                .allSatisfy(workload -> assertThat(page).contains(entryOf(workload)));
    }

    /** The class, followed by the workload's name if that differs. */
    private static String entryOf(Workload<?> workload) {
        Class<?> type = workload.getClass();
        String entry = "`" + type.getName().replace("dev.faultline.workloads.", "") + "`";
        boolean sameName = type.getSimpleName().equalsIgnoreCase(workload.name().replace("-", ""));
        return sameName ? entry : entry + " (`" + workload.name() + "`)";
    }

    private static List<String> needed(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Method::getName)
                .toList();
    }
}
