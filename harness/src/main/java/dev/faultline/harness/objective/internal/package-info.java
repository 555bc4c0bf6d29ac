/** The metrics that objectives can bound, including the latencies that have no fixed name. */
@NullMarked
package dev.faultline.harness.objective.internal;

import org.jspecify.annotations.NullMarked;
