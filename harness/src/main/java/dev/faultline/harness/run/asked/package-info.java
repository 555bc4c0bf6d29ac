/**
 * Scripted runs, whose operations come from a schedule file instead of the workload's generator. The package and its two
 * records keep their names because the released class {@code shrink.Candidate} exposes them.
 */
@NullMarked
package dev.faultline.harness.run.asked;

import org.jspecify.annotations.NullMarked;
