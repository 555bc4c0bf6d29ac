/** The crash-point search: a census of the file calls, and then one trial after another on the same cluster. */
@NullMarked
package dev.faultline.harness.run.internal.crashpoints;

import org.jspecify.annotations.NullMarked;
