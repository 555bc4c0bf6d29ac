/** Capabilities that only built-in systems and providers use. */
@NullMarked
package dev.faultline.harness.system.internal;

import org.jspecify.annotations.NullMarked;
