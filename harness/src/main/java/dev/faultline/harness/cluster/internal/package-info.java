/** Capabilities of clusters that only built-in faults use. */
@NullMarked
package dev.faultline.harness.cluster.internal;

import org.jspecify.annotations.NullMarked;
