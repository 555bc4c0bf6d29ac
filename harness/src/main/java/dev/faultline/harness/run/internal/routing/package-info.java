/** Chooses the node that gets each operation of a client. */
@NullMarked
package dev.faultline.harness.run.internal.routing;

import org.jspecify.annotations.NullMarked;
