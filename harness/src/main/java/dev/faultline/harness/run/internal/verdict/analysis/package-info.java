/** Helpers of the verdict: they read long histories and logs, and explain a violation in sentences. */
@NullMarked
package dev.faultline.harness.run.internal.verdict.analysis;

import org.jspecify.annotations.NullMarked;
