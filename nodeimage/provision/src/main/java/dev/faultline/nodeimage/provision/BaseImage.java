package dev.faultline.nodeimage.provision;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The Debian base of the node image: the public image, or one built locally from Debian's packages.
 *
 * @param settingUp whether the user has asked to set up the machine, which alone allows installing the tool that builds it
 */
record BaseImage(Machine machine, ImageStore docker, OsReleaseAndApt debian, boolean settingUp, Path scratch) {
    private static final String PUBLIC = "debian:bookworm-slim";
    private static final String RELEASE = "bookworm";

    /** Returns the image's name. */
    String ensure(StepRunner steps) {
        return steps.provide("base", () -> find(docker), work -> {
            work.activity("pulling " + PUBLIC);
            return docker.pull(PUBLIC)
                    .map(failure -> makeInstead(failure, work))
                    .orElse(PUBLIC);
        });
    }

    private String makeInstead(String failedPull, StepRunner.Work work) {
        try {
            if (!machine.run(CommandSpec.of("mmdebstrap", "--version")).ok()) {
                installMmdebstrap(work);
            }
            work.activity("building a Debian base image");
            return make();
        } catch (ProvisioningException e) {
            throw e.after(failedPull);
        }
    }

    static Optional<String> find(ImageStore docker) {
        return Optional.of(PUBLIC)
                .filter(image -> docker.id(image).isPresent())
                .or(() -> Optional.of(ours()).filter(image -> docker.id(image).isPresent()));
    }

    private void installMmdebstrap(StepRunner.Work work) {
        if (!debian.installs()) {
            throw new ProvisioningException("mmdebstrap, which could build it, is not installed: "
                    + (debian.family()
                            ? "run `sudo apt-get install mmdebstrap debian-archive-keyring`"
                            : "run `docker load` with an image of that name"));
        }
        if (!settingUp) {
            throw new ProvisioningException(
                    "mmdebstrap, which could build it, is not installed: run `" + Finding.provisionCommand() + "`");
        }
        work.activity("installing mmdebstrap");
        debian.install("mmdebstrap", "debian-archive-keyring");
    }

    private static CommandSpec recipe(String target) {
        return CommandSpec.of(
                        "mmdebstrap",
                        "--variant=minbase",
                        "--include=ca-certificates",
                        "--dpkgopt=path-exclude=/usr/share/man/*",
                        "--dpkgopt=path-exclude=/usr/share/doc/*",
                        "--dpkgopt=path-exclude=/usr/share/locale/*",
                        RELEASE,
                        target)
                .within(Duration.ofMinutes(15));
    }

    /** The tag hashes only the recipe, so builds on different days can have different packages under the same tag. */
    static String ours() {
        return "faultline/base:"
                + new BuildContext(new TreeMap<>()).hash(recipe("").toString());
    }

    private String make() {
        Path folder = scratch.resolve("base");
        Path tar = folder.resolve("base.tar");
        try {
            machine.write(folder.resolve("Dockerfile"), "FROM scratch\nADD base.tar /\nCMD [\"bash\"]\n");
            CommandSpec make = new EnvironmentProxies(machine).onto(recipe(tar.toString()));
            machine.require("building a Debian base image", make);
            docker.build(ours(), folder, Map.of());
            return ours();
        } finally {
            machine.delete(tar);
        }
    }
}
