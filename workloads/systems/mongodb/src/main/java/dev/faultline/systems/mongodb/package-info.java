/** MongoDB as a replica set and as a sharded cluster, and its clients. */
@NullMarked
package dev.faultline.systems.mongodb;

import org.jspecify.annotations.NullMarked;
