package dev.faultline.harness.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.report.ParsedPage;
import dev.faultline.harness.report.SyntheticRun;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.TestRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;

class ReproduceBlockTest {
    @ParameterizedTest
    @ValueSource(strings = {"./faultline", "faultline", "/opt/faultline/faultline", "'/my tools/faultline'"})
    void every_command_starts_faultline_as_the_run_did(String launcher, @TempDir Path folder) throws Exception {
        ReportInput run = SyntheticRun.valid();
        Path file = folder.resolve("test.json");
        Json.write(file, run.test());
        Files.writeString(file, Files.readString(file).replace("./faultline", launcher));

        ParsedPage page = ParsedPage.of(Page.render(SyntheticRun.with(run, Json.read(file, TestRecord.class))));

        assertThat(page.elements("code"))
                .map(Element::getTextContent)
                .filteredOn(command -> command.matches(".*faultline'? (run|analyze|pack) .*"))
                .allMatch(command -> command.startsWith(launcher + " "))
                .anyMatch(command -> command.contains(" pack "))
                .anyMatch(command -> command.contains(" --schedule "));
    }
}
