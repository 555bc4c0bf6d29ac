/** What a run stores about its crash images. */
@NullMarked
package dev.faultline.harness.store.internal.crashimages;

import org.jspecify.annotations.NullMarked;
