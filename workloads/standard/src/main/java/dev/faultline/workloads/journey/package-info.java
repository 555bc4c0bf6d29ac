/** The workload that replays a declared journey, with a fault at each of its writes. */
@NullMarked
package dev.faultline.workloads.journey;

import org.jspecify.annotations.NullMarked;
