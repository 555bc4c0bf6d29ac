/** Systems under test that run in a Kubernetes cluster. */
@NullMarked
package dev.faultline.kubernetes;

import org.jspecify.annotations.NullMarked;
