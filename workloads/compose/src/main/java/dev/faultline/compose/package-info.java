/** Systems that users describe in a Compose file: their services become nodes, which can be deployed in two versions. */
@NullMarked
package dev.faultline.compose;

import org.jspecify.annotations.NullMarked;
