/** Membership changes: nodes leave and join the cluster under load, or are rebuilt without their data. */
@NullMarked
package dev.faultline.harness.fault.kind.membership;

import org.jspecify.annotations.NullMarked;
