/** The parts of a journey's client that send nothing: the comparable form of a reply, and the values of each replay. It is not API. */
@NullMarked
package dev.faultline.clients.internal.journey;

import org.jspecify.annotations.NullMarked;
