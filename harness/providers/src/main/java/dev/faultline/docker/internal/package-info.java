/** What the providers and the command line share when they build images. */
@NullMarked
package dev.faultline.docker.internal;

import org.jspecify.annotations.NullMarked;
