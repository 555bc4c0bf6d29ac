package dev.faultline.harness.report;

import dev.faultline.harness.report.page.Page;
import dev.faultline.harness.report.stored.RunReader;
import dev.faultline.harness.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Generates {@code report.html}, a self-contained page with a run's verdict and evidence. It needs only the run's
 * directory, so old reports can be regenerated. The page makes no network requests and is readable without JavaScript.
 *
 * <p><b>Internal.</b> This type is public only for use by other Faultline packages. Do not use it in new code.
 */
public final class Report {

    private Report() {}

    /**
     * Writes the report into the run's directory. The page names any file that cannot be read and any section that
     * cannot be rendered. Neither affects the verdict.
     *
     * @return the file
     * @throws IOException if the file cannot be written
     */
    public static Path write(RunFolder folder) throws IOException {
        Path report = folder.report();
        Path unfinished = report.resolveSibling(report.getFileName() + ".part");
        Files.writeString(unfinished, Page.render(RunReader.read(folder)));
        return Files.move(unfinished, report, StandardCopyOption.REPLACE_EXISTING);
    }
}
