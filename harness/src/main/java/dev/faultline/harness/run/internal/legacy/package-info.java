/**
 * What only the runs and replays of earlier releases need. Other code asks {@link
 * dev.faultline.harness.run.internal.legacy.ReleaseBehavior}, and names no release. Replays depend on every threshold here.
 */
@NullMarked
package dev.faultline.harness.run.internal.legacy;

import org.jspecify.annotations.NullMarked;
