/** Runs the workloads against stores in memory that are broken on purpose. */
@NullMarked
package dev.faultline.workloads.broken;

import org.jspecify.annotations.NullMarked;
