/** The searches of a deployment. One replays a journey at each of its stages, and the other interrupts its migration. */
@NullMarked
package dev.faultline.harness.search.deploy;

import org.jspecify.annotations.NullMarked;
