/** Writes files so that a failure, such as a full disk, damages nothing and is reported with its path and cause. */
@NullMarked
package dev.faultline.harness.internal.files;

import org.jspecify.annotations.NullMarked;
