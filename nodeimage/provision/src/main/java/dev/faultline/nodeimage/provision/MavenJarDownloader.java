package dev.faultline.nodeimage.provision;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Downloads the unpackaged jars of a system: the transitive dependencies of the {@code pom.xml} next to its Dockerfile.
 * It uses the host's Maven, which has the right mirrors, proxies and certificates.
 */
record MavenJarDownloader(Machine machine) {
    static final String LIST = "pom.xml";

    /** Downloads the jars into the context's {@code lib} directory. */
    void fetch(String system, Path context) {
        if (!machine.run(CommandSpec.of("mvn", "--version")).ok()) {
            throw new ProvisioningException(
                    "the image of " + system + " needs Maven on the PATH to download its jars: apt-get install maven");
        }
        CommandSpec command = CommandSpec.of(
                        "mvn",
                        "-q",
                        "-B",
                        "-f",
                        context.resolve(LIST).toString(),
                        "dependency:copy-dependencies",
                        "-DincludeScope=runtime",
                        "-DoutputDirectory=" + context.resolve("lib").toAbsolutePath())
                .within(Duration.ofMinutes(15));
        machine.require("downloading the jars of " + system, new EnvironmentProxies(machine).onto(command));
    }
}
