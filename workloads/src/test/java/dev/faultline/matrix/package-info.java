/** An HTTP store that is broken on purpose, and the test that no workload lets its defects pass. */
@NullMarked
package dev.faultline.matrix;

import org.jspecify.annotations.NullMarked;
