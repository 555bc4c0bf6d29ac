package dev.faultline.spark;

import dev.faultline.spark.driver.Driver;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code spark-submit} that starts the driver. */
record SparkSubmitCommand(Path home, String master, Map<String, String> settings, WorkFolder work) {
    private static final Pattern LOCAL_CLUSTER = Pattern.compile("local-cluster\\[\\d+,\\d+,(\\d+)]");

    /** JIT compilation in each executor is most of a cluster's overhead. Less inlining reduces it to a fraction. */
    private static final String EXECUTOR =
            "-XX:+IgnoreUnrecognizedVMOptions -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6";

    /** The JDK packages that Spark's own start scripts would open. */
    private static final List<String> OPENED = List.of(
            "java.lang",
            "java.lang.invoke",
            "java.lang.reflect",
            "java.io",
            "java.net",
            "java.nio",
            "java.util",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "sun.nio.ch",
            "sun.nio.cs",
            "sun.security.action",
            "sun.util.calendar");

    /** Creates the files that the driver needs, and returns the command that starts it. */
    List<String> prepare() throws IOException {
        FaultlineJars jars = FaultlineJars.ofThisProgram(work.path());
        List<String> command = new ArrayList<>();
        if (hasScripts()) {
            command.add(script().toString());
        } else {
            // Workers write into Spark's home and never clean up, so they get a temporary one.
            Files.createSymbolicLink(
                    work.path().resolve("jars"), home.toAbsolutePath().resolve("jars"));
            command.addAll(java());
        }
        command.addAll(List.of("--master", master, "--deploy-mode", "client", "--name", "Faultline"));
        effective().forEach((name, value) -> command.addAll(List.of("--conf", name + "=" + value)));
        command.addAll(List.of("--class", Driver.class.getName(), jars.module().toString()));
        jars.others().forEach(jar -> command.add(jar.toString()));
        return command;
    }

    /** The java command for a Spark that has only jars and no scripts. */
    private List<String> java() {
        List<String> java = new ArrayList<>();
        java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        OPENED.forEach(name -> java.add("--add-opens=java.base/" + name + "=ALL-UNNAMED"));
        if (!master.matches("local(\\[.*)?")) {
            java.add("-XX:TieredStopAtLevel=1"); // it only hands out tasks
        }
        String memory = settings.get("spark.driver.memory");
        java.addAll(List.of(
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-Djdk.reflect.useDirectMethodHandle=false",
                "-XX:+UseParallelGC",
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + work.path(),
                memory == null ? "-XX:MaxRAMPercentage=50" : "-Xmx" + memory,
                "-cp",
                home.resolve("jars") + File.separator + "*",
                "org.apache.spark.deploy.SparkSubmit"));
        return java;
    }

    /** Environment variables for Spark. The user's own values take precedence. */
    Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put(
                "SPARK_HOME",
                (hasScripts() ? home : work.path()).toAbsolutePath().toString());
        if (isHere()) {
            environment.put("SPARK_LOCAL_IP", "127.0.0.1");
        }
        if (!hasScripts()) {
            environment.put("SPARK_SCALA_VERSION", "2.13"); // otherwise Spark looks for its source tree
        }
        return environment;
    }

    private boolean hasScripts() {
        return Files.isExecutable(script());
    }

    private Path script() {
        return home.resolve("bin").resolve("spark-submit");
    }

    /** Whether the whole cluster is local, so that it can listen on loopback only. */
    boolean isHere() {
        return master.startsWith("local") || master.matches("spark://(127\\.0\\.0\\.1|localhost):\\d+");
    }

    private Map<String, String> effective() {
        Map<String, String> effective = new LinkedHashMap<>();
        effective.put("spark.ui.enabled", "false");
        effective.put("spark.driver.maxResultSize", "0"); // results include the directories of failed runs
        effective.put("spark.locality.wait", "0");
        effective.put("spark.log.level", "WARN"); // avoids twenty lines for each task
        effective.put(Driver.SENT, String.valueOf(!master.startsWith("local")));
        Matcher cluster = LOCAL_CLUSTER.matcher(master);
        if (cluster.matches()) {
            // The number is a worker's total memory, and by default an executor would request 1 GiB.
            effective.put("spark.executor.memory", cluster.group(1) + "m");
            effective.put(
                    "spark.executor.defaultJavaOptions",
                    EXECUTOR + " -XX:+UseParallelGC -XX:-UsePerfData \"-Djava.io.tmpdir=" + work.path() + "\"");
        } else if (!hasScripts()) { // an installed Spark keeps its administrator's defaults
            effective.put("spark.executor.defaultJavaOptions", EXECUTOR);
        }
        if (isHere()) {
            effective.put("spark.driver.host", "127.0.0.1");
            effective.put("spark.driver.bindAddress", "127.0.0.1");
        }
        effective.putAll(settings);
        return effective;
    }
}
