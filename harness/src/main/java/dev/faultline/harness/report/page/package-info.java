/** The report of one run: its header, its tabs, and the blocks in them that are plain HTML. */
@NullMarked
package dev.faultline.harness.report.page;

import org.jspecify.annotations.NullMarked;
