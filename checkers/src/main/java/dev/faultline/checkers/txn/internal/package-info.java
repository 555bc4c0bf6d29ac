/** Searches that the checkers of transactions use. They are not API. */
@NullMarked
package dev.faultline.checkers.txn.internal;

import org.jspecify.annotations.NullMarked;
