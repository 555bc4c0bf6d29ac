package dev.faultline.harness.system.version;

import java.util.Optional;

/**
 * What the engine says about a container.
 *
 * @param settingsDigest of its command, variables, user, directory and mount points; equal for two containers of one version
 * @param mismatch how its image or its variables differ from those of its present version; empty if they do not
 */
public record ContainerProof(String containerId, String imageId, String settingsDigest, Optional<String> mismatch) {}
