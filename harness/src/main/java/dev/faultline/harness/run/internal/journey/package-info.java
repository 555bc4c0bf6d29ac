/** Replays a journey as a user would, who repeats a failed request, reloads a form and logs in again. It is not API. */
@NullMarked
package dev.faultline.harness.run.internal.journey;

import org.jspecify.annotations.NullMarked;
