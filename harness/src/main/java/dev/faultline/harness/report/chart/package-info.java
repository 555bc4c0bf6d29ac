/** The data from which the viewer's script draws the timeline and the charts. {@code viewer/run.js} has the same types. */
@NullMarked
package dev.faultline.harness.report.chart;

import org.jspecify.annotations.NullMarked;
