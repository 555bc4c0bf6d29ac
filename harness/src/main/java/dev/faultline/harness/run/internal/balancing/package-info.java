/** Measures how a load balancer spreads HTTP requests over the replicas behind it. */
@NullMarked
package dev.faultline.harness.run.internal.balancing;

import org.jspecify.annotations.NullMarked;
