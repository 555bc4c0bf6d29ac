package dev.faultline.nodeimage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HexFormat;

/** An emulated arm64 machine, which is a single node. It has no network, and takes commands on its serial port. */
final class ArmGuest implements Nodes {
    private static final String SCRIPT = "src/test/arm-guest/guest";
    private static final int TOOLS_MISSING = 69;
    private static final String REPLY = "reply ";

    private final Process qemu;

    /** Writes the kernel and the root file system into the folder. */
    static void build(Path folder) throws IOException, InterruptedException {
        Process build = script("build", folder);
        String output = new String(build.getInputStream().readAllBytes(), UTF_8);
        assumeFalse(build.waitFor() == TOOLS_MISSING, output);
        assertThat(build.exitValue()).as(output).isZero();
    }

    private static Process script(String command, Path folder) {
        try {
            return new ProcessBuilder(SCRIPT, command, folder.toString())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ArmGuest(Path folder) {
        qemu = script("boot", folder);
        reply("the boot");
    }

    @Override
    public String node() {
        return "guest";
    }

    @Override
    public String nodeWithDisk() {
        return node();
    }

    @Override
    public synchronized String on(String node, String line) {
        try {
            qemu.outputWriter(UTF_8)
                    .append(HexFormat.of().formatHex(line.getBytes(UTF_8)))
                    .append('\n')
                    .flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return reply(line);
    }

    private String reply(String request) {
        StringBuilder console = new StringBuilder();
        String[] reply = qemu.inputReader(UTF_8)
                .lines()
                .peek(line -> console.append('\n').append(line))
                .filter(line -> line.startsWith(REPLY))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the guest stopped during " + request + console))
                .split(" ", 3);
        String output = new String(HexFormat.of().parseHex(reply[2]), UTF_8).strip();
        assertThat(reply[1]).as("the status of %s: %s", request, output).isEqualTo("0");
        return output;
    }

    @Override
    public void close() {
        qemu.destroy();
    }
}
