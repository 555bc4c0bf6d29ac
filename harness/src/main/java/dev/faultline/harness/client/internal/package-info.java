/** Capabilities of the built-in workloads and clients that are not API. */
@NullMarked
package dev.faultline.harness.client.internal;

import org.jspecify.annotations.NullMarked;
