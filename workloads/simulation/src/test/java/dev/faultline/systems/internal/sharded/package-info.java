/** Tests of the sharded cluster in simulation. */
@NullMarked
package dev.faultline.systems.internal.sharded;

import org.jspecify.annotations.NullMarked;
