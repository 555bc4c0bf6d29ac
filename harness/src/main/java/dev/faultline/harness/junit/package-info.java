/**
 * Runs chaos tests from JUnit or from code. Most tests need only these types:
 *
 * <ul>
 *   <li>{@link ChaosContainers} adds faults to a Testcontainers test, around one block or during a whole run.
 *   <li>{@link Chaos} has the settings and checks of a run, and starts it.
 *   <li>{@link ChaosTest} declares runs on a cluster that Faultline starts.
 *   <li>{@link Seeds} repeats a test with several seeds.
 *   <li>{@link ChaosRun} is the result, and {@link ChaosAssertions} asserts on it.
 * </ul>
 */
@NullMarked
package dev.faultline.harness.junit;

import org.jspecify.annotations.NullMarked;
