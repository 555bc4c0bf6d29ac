/** Options that Faultline sets itself. */
@NullMarked
package dev.faultline.harness.option.internal;

import org.jspecify.annotations.NullMarked;
