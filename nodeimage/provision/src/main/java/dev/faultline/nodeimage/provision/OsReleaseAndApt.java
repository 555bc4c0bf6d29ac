package dev.faultline.nodeimage.provision;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operating system as its release file describes it, and its package manager where that is apt. */
record OsReleaseAndApt(Machine machine) {
    private static final Path OS_RELEASE = Path.of("/etc/os-release");

    /** Such as "Debian GNU/Linux 12 (bookworm)", or Java's {@code os.name} without a release file, as on macOS. */
    String name() {
        return field("PRETTY_NAME").orElseGet(() -> System.getProperty("os.name"));
    }

    /** Whether this is Debian, Ubuntu or a derivative. */
    boolean family() {
        String ids = field("ID").orElse("") + " " + field("ID_LIKE").orElse("");
        return List.of(ids.split(" ")).stream().anyMatch(id -> id.equals("debian") || id.equals("ubuntu"));
    }

    /** Whether this process can install packages unattended. */
    boolean installs() {
        return family() && machine.isRoot();
    }

    private Optional<String> field(String name) {
        Matcher matcher = Pattern.compile("(?m)^" + name + "=\"?([^\"\n]*)\"?$")
                .matcher(machine.read(OS_RELEASE).orElse(""));
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Installs the daemon, iptables for its networks, and the client, which is a separate package in Debian 13. */
    void installDocker() {
        install("docker.io", "iptables");
        if (!machine.run(CommandSpec.of("docker", "--version")).ok()) {
            install("docker-cli");
        }
    }

    /** Installs packages without their recommendations. */
    void install(String... packages) {
        // An unreachable third-party source fails the update, but the install may still succeed.
        machine.run(apt("update").within(Duration.ofMinutes(5)));
        List<String> words = new ArrayList<>(List.of("install", "--yes", "--no-install-recommends"));
        words.addAll(List.of(packages));
        CommandSpec install = apt(words.toArray(String[]::new)).within(Duration.ofMinutes(15));
        machine.require("installing " + String.join(", ", packages), install);
    }

    private CommandSpec apt(String... words) {
        List<String> all = new ArrayList<>(List.of("apt-get", "-q", "-o", "DPkg::Lock::Timeout=120"));
        all.addAll(List.of(words));
        CommandSpec command = CommandSpec.of(all.toArray(String[]::new)).with("DEBIAN_FRONTEND", "noninteractive");
        for (String proxy : List.of("http_proxy", "https_proxy")) {
            // apt reads only the lowercase names, but users set either form.
            Optional<String> set = machine.variable(proxy).or(() -> machine.variable(proxy.toUpperCase(Locale.ROOT)));
            command = set.isPresent() ? command.with(proxy, set.get()) : command;
        }
        return command;
    }
}
