/** What runs on the manager's node of the system xa: Narayana, and a server through which clients use it. */
@NullMarked
package dev.faultline.images.xa;

import org.jspecify.annotations.NullMarked;
