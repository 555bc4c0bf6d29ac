/** Workloads of short transactions on rows: rw-register, ranges, long-fork, monotonic, mutex and unique-ids. */
@NullMarked
package dev.faultline.workloads.txn;

import org.jspecify.annotations.NullMarked;
