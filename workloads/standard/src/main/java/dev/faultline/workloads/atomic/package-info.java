/** Workloads whose changes must reach several places or none: atomic-commit, saga and index. */
@NullMarked
package dev.faultline.workloads.atomic;

import org.jspecify.annotations.NullMarked;
