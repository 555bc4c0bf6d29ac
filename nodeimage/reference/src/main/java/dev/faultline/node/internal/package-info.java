/** Code that the reference clusters share, and that is not API. */
@NullMarked
package dev.faultline.node.internal;

import org.jspecify.annotations.NullMarked;
