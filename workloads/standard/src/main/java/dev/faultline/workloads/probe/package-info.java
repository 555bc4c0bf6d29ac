/** The workload {@code probe}, which measures availability and latency and checks no data. */
@NullMarked
package dev.faultline.workloads.probe;

import org.jspecify.annotations.NullMarked;
