/** Reads and merges the Compose files of a stack and of its other version, finds their secrets, and writes them for a stored run. */
@NullMarked
package dev.faultline.compose.file;

import org.jspecify.annotations.NullMarked;
