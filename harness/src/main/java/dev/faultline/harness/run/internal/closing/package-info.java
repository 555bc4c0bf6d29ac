/** The closing load, which goes on after the last heal until the system is seen to serve every kind of operation again. */
@NullMarked
package dev.faultline.harness.run.internal.closing;

import org.jspecify.annotations.NullMarked;
