/** Upgrades under load, which replace the changed nodes or services of a system in turn, and may roll them back. */
@NullMarked
package dev.faultline.harness.fault.kind.version;

import org.jspecify.annotations.NullMarked;
