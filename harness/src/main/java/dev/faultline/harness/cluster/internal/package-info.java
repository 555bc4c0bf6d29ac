/**
 * Capabilities of clusters that only built-in faults use, the grants and the report of the fence that all providers share, and commands on
 * the machine that runs the test.
 */
@NullMarked
package dev.faultline.harness.cluster.internal;

import org.jspecify.annotations.NullMarked;
