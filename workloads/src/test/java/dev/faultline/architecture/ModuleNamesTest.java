package dev.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each jar has a stable name on the module path, which follows from its artifact ID. */
class ModuleNamesTest {
    @Test
    void the_bom_lists_every_jar_of_ours_and_nothing_else() {
        String bom = Modules.pom(Modules.TOP.resolve("harness/bom"));
        assertThat(bom).doesNotContain("<parent>");
        assertThat(Pattern.compile("<dependency>\\s*<groupId>(.+)</groupId>\\s*<artifactId>(.+)<")
                        .matcher(bom)
                        .results()
                        .map(found -> found.group(1) + ":" + found.group(2)))
                .containsExactlyInAnyOrderElementsOf(Modules.folders().stream()
                        .filter(Modules::hasJar)
                        .map(module -> "dev.faultline:" + Modules.artifactOf(module))
                        .toList());
    }

    @Test
    void each_pom_declares_the_name_of_its_jar() {
        assertThat(Modules.foldersOfAllProfiles())
                .filteredOn(Modules::hasJar)
                .isNotEmpty()
                .allSatisfy(module -> assertThat(Modules.pom(module))
                        .contains("<faultline.module>" + nameOf(module) + "</faultline.module>"));
    }

    @Test
    void the_jars_have_these_names_and_share_no_package() {
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar") && !entry.endsWith("-tests.jar"))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(jar -> Modules.folders().contains(moduleOf(jar)))
                .toList();
        assumeFalse(jars.isEmpty(), "Maven builds the jars only in the phase package");

        List<String> packages = new ArrayList<>();
        for (Path jar : jars) {
            ModuleDescriptor module =
                    ModuleFinder.of(jar).findAll().iterator().next().descriptor();
            assertThat(module.name()).isEqualTo(nameOf(moduleOf(jar)));
            packages.addAll(module.packages());
        }
        assertThat(packages).isNotEmpty().doesNotHaveDuplicates();
    }

    private static Path moduleOf(Path jar) {
        return jar.resolve("../..").normalize();
    }

    private static String nameOf(Path module) {
        return "dev.faultline."
                + Modules.artifactOf(module).replaceFirst("^faultline-", "").replace('-', '.');
    }
}
