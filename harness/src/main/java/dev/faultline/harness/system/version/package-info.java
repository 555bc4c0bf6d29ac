/** A stack with two versions, and the containers that a deployment replaces. */
@NullMarked
package dev.faultline.harness.system.version;

import org.jspecify.annotations.NullMarked;
