/** The few metrics that summarize a run on the console, in reports and in the index. */
@NullMarked
package dev.faultline.harness.objective.internal.summary;

import org.jspecify.annotations.NullMarked;
