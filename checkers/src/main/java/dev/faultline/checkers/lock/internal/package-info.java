/** Checks locks that have leases but no fencing tokens, by the times at which their owners held them. */
@NullMarked
package dev.faultline.checkers.lock.internal;

import org.jspecify.annotations.NullMarked;
