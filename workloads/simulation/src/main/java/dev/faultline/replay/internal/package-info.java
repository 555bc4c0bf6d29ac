/** Upgrades of stored replays. */
@NullMarked
package dev.faultline.replay.internal;

import org.jspecify.annotations.NullMarked;
