/** The node program of the sharded reference cluster: Raft groups that own shards, routers, the controller of the shard map, and the coordinator with its commit protocols. {@code docs/internals/sharded-implementation.md} maps each protocol step to its method. */
@NullMarked
package dev.faultline.node.internal.sharded;

import org.jspecify.annotations.NullMarked;
