/** Tests of the sharded cluster's parts. */
@NullMarked
package dev.faultline.node.internal.sharded;

import org.jspecify.annotations.NullMarked;
