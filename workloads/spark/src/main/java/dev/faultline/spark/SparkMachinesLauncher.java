package dev.faultline.spark;

import dev.faultline.machines.Machines;
import dev.faultline.machines.MachinesSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Implements {@code --master} with the Spark in {@code SPARK_HOME}, or else the one that {@code ./faultline} has
 * downloaded.
 */
public final class SparkMachinesLauncher implements MachinesSource {
    @Override
    public Machines reach(String master, Map<String, String> settings, Path log) throws InterruptedException {
        Path home = home();
        try {
            return SparkMachines.start(new SparkSubmitCommand(home, master, settings, WorkFolder.create()), log);
        } catch (IOException e) {
            throw new IllegalArgumentException("--master: Spark does not start: " + e.getMessage(), e);
        }
    }

    private static Path home() {
        String installed = System.getenv("SPARK_HOME");
        Path home = Path.of(installed == null ? System.getProperty("faultline.spark", "") : installed);
        if (!Files.isDirectory(home.resolve("jars"))) {
            throw new IllegalArgumentException(
                    "--master: SPARK_HOME must name the folder of an Apache Spark, with jars in it; "
                            + (installed == null
                                    ? "it is not set, and none came along"
                                    : "there are none in " + installed));
        }
        return home;
    }
}
