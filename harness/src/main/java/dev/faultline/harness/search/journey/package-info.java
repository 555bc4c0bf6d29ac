/**
 * Replays a journey as a user would, who repeats a failed request, reloads a form and logs in again. It also chooses and sends the start
 * and the reads of a pair of writes, and reads the effects of a replay.
 */
@NullMarked
package dev.faultline.harness.search.journey;

import org.jspecify.annotations.NullMarked;
