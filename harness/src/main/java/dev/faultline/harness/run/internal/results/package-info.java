/** Records the results of commands and JUnit tests in the test history. */
@NullMarked
package dev.faultline.harness.run.internal.results;

import org.jspecify.annotations.NullMarked;
