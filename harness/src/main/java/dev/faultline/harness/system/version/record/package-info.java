/** What a run stores of the versions that its containers and nodes had. */
@NullMarked
package dev.faultline.harness.system.version.record;

import org.jspecify.annotations.NullMarked;
