/** Renders the message trace around a violation, as a sequence diagram and as text. */
@NullMarked
package dev.faultline.harness.report.trace;

import org.jspecify.annotations.NullMarked;
